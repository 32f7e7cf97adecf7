package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.rollout.reconcile.RemedyText;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Defines the label and annotation keys, and the selectors built from them. */
public final class Labels {
    /** Name of the TimeNetwork. */
    public static final String NETWORK = "time-coin.io/network";

    public static final String POOL = "time-coin.io/pool";

    /** The masternode's name within its network, e.g. {@code gold-0}. */
    public static final String MASTERNODE = "time-coin.io/masternode";

    /** ID of the revision that is assigned to a StatefulSet or that a Pod runs. */
    public static final String REVISION = "time-coin.io/revision";

    public static final String TIER = "time-coin.io/tier";

    /** Label of a backup's Pod: the name of its network. With {@link #NETWORK}, Services would select the Pod. */
    public static final String BACKUP_OF = "time-coin.io/backup-of";

    /** Label of the claim and the Pod of a continuous backup: the name of its network. */
    public static final String BACKUP_LOG_OF = "time-coin.io/backup-log-of";

    /** Annotation: hash of the object as the operator last applied it. */
    public static final String APPLIED = "time-coin.io/applied";

    /**
     * Annotation of a TimeNetwork: the image in its file when that was applied last; commands may have changed it
     * since.
     */
    public static final String APPLIED_IMAGE = "time-coin.io/applied-image";

    /** Annotation of a StatefulSet: hash of the first block of the chain that its volume holds. */
    public static final String GENESIS = "time-coin.io/genesis";

    /** Annotation of the genesis ConfigMap: the UID of the TimeNetwork that wrote it. */
    public static final String AUTHOR = "time-coin.io/author";

    /**
     * Annotation of the genesis ConfigMap: the UID of the TimeNetwork whose voters may decide the first block. It is
     * removed once there is a block.
     */
    public static final String MAY_START_CHAIN = "time-coin.io/may-start-chain";

    /** Annotation of a StatefulSet: the permanent public key of its masternode, in hex. */
    public static final String PUBLIC_KEY = "time-coin.io/public-key";

    /** Annotation of a masternode's key Secret: where its key came from. */
    public static final String KEY_SOURCE = "time-coin.io/key-source";

    /**
     * Annotation of a generated key's Secret until a node has run with it: the UID of the TimeNetwork, and then that of
     * the masternode's first claim. A restored copy marks nothing, because both then have other UIDs.
     */
    public static final String UNUSED_KEY = "time-coin.io/unused-key";

    /**
     * Annotation of the genesis and of key Secrets: the network was created by an operator of 1.7.0 or newer, and has
     * the stricter defaults of that release. Only its presence counts.
     */
    public static final String STRICT_DEFAULTS = "time-coin.io/strict-defaults";

    /**
     * Annotation of a masternode's key Secret: its last registration or deregistration transaction, in hex. It is
     * stored before it is sent, because a double spend may freeze the coin.
     */
    public static final String REGISTRATION = "time-coin.io/registration";

    /** Annotation of a Pod: the {@code rollout.restartAt} that it was created for. */
    public static final String RESTART_AT = "time-coin.io/restart-at";

    /** Annotation of a TimeNetwork and of the resulting Job: the repair to run on a masternode's data. */
    public static final String REPAIR = "time-coin.io/repair";

    /** Annotation of a claim that is restored from a backup: {@code true} once the restore is done. */
    public static final String RESTORED = "time-coin.io/restored";

    /** Annotation of a StatefulSet and of its claim: an id that the two share until the volume is replaced. */
    public static final String VOLUME = "time-coin.io/volume";

    /**
     * Annotation of a TimeNetwork: the UIDs of the claims whose data the owner vouches for, separated by spaces or
     * commas. A restored copy of the annotation vouches for nothing, because restored claims have other UIDs.
     */
    public static final String DISKS_CURRENT = RemedyText.DISKS_CURRENT;

    /** Annotation of a claim: when the operator last expanded it towards {@code storage.maxSize}. */
    public static final String GROWN_AT = "time-coin.io/grown-at";

    /** Annotation of a Pod: hash of the endorsements and accepted recoveries, set when they change while it runs. */
    public static final String CONSENTS = "time-coin.io/consents";

    /** The label by which the operator finds its objects. */
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    private static final String MANAGER = "time-operator";

    /** The application that a Pod runs: {@code time-node} or {@code time-operator}. */
    public static final String APPLICATION = "app.kubernetes.io/name";

    /** Selects everything that this operator creates, including Pods. */
    public static final String MANAGED = MANAGED_BY + "=" + MANAGER;

    private Labels() {}

    /** Labels of an object of the whole network. */
    public static SortedMap<String, String> ofNetwork(String network) {
        return new TreeMap<>(Map.of(APPLICATION, "time-node", MANAGED_BY, MANAGER, NETWORK, network));
    }

    /** Labels of an object of one masternode. */
    public static SortedMap<String, String> ofMasternode(String network, String masternode, String pool) {
        SortedMap<String, String> labels = ofNetwork(network);
        labels.put(MASTERNODE, masternode);
        labels.put(POOL, pool);
        return labels;
    }

    /** Returns a tier as the spec spells it. */
    public static String text(Tier tier) {
        return TimeNetworkCodec.text(tier);
    }

    /** Parses the result of {@link #text}. */
    public static Optional<Tier> tier(String text) {
        return Stream.of(Tier.values()).filter(tier -> text(tier).equals(text)).findFirst();
    }

    /** The labels that select the Pods of a network. */
    public static SortedMap<String, String> selectingPods(String network) {
        return new TreeMap<>(Map.of(NETWORK, network));
    }

    /** Labels of the console's Pod. They omit the network's, or its Services and disruption budget would select it. */
    public static SortedMap<String, String> selectingConsole(String network) {
        return new TreeMap<>(Map.of(APPLICATION, "time-console", "app.kubernetes.io/instance", network));
    }

    /** Returns the value of a label, if the object has it. */
    public static Optional<String> find(HasMetadata object, String label) {
        return Optional.ofNullable(object.getMetadata().getLabels()).map(all -> all.get(label));
    }

    /** Returns the value of an annotation, if the object has it. */
    public static Optional<String> findAnnotation(HasMetadata object, String annotation) {
        return Optional.ofNullable(object.getMetadata().getAnnotations()).map(all -> all.get(annotation));
    }
}
