package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.settings.HistoryMarker;
import io.timecoin.node.settings.LostList;
import io.timecoin.node.settings.RecoveryList;
import io.timecoin.node.settings.VolumeNotice;
import io.timecoin.operator.platform.EndorsementList;
import io.timecoin.operator.platform.LogLevelOverride;
import io.timecoin.operator.platform.PaymentsToForget;
import io.timecoin.operator.platform.PeerList;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.rollout.network.LostVoter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the ConfigMaps that all nodes of a network mount. */
public final class ConfigMaps {
    /** Name of the genesis in its ConfigMap. */
    public static final String GENESIS_FILE = Names.GENESIS_ENTRY;

    static final String PEERS_FILE = "peers.yaml";

    /** Name of the settings in their ConfigMap. */
    public static final String SETTINGS_FILE = "node.yaml";

    private ConfigMaps() {}

    /** Builds the immutable genesis ConfigMap, which is retained whenever a volume or key is. */
    public static ConfigMap genesis(TimeNetwork network, String text) {
        Names names = Names.of(network);
        Map<String, String> labels = Labels.ofNetwork(names.network());
        ObjectMeta metadata = Metadata.ofIdentity(network, names.genesis(), labels);
        // A joined chain's genesis is fetched again after a loss, so it says nothing about the network's age.
        if (network.getSpec().chain().join() == null) {
            metadata.getAnnotations().put(Labels.STRICT_DEFAULTS, "true");
        }
        return new ConfigMapBuilder()
                .withMetadata(metadata)
                .withImmutable(true)
                .withData(Map.of(GENESIS_FILE, text))
                .build();
    }

    /**
     * The lists of peers, endorsed masternodes, accepted recoveries and forgotten payments, and the log level; nodes
     * reload them when they change.
     *
     * @param hasHistory whether to add the {@link HistoryMarker}
     */
    public static ConfigMap peers(TimeNetwork network, List<MasternodeIdentity> masternodes, boolean hasHistory) {
        Names names = Names.of(network);
        List<PeerList.Entry> entries =
                masternodes.stream()
                        .map(masternode ->
                                new PeerList.Entry(
                                        masternode.name(),
                                        masternode.key(),
                                        peerAddress(network, names.pod(masternode.name()))))
                        .toList();
        List<String> own =
                masternodes.stream()
                        .filter(masternode -> masternode.tier() != Tier.NONE)
                        .map(masternode -> NodeId.of(masternode.key()).toHex())
                        .toList();
        return new ConfigMapBuilder()
                .withMetadata(Reloader.ignored(Metadata.owned(network, names.peers())))
                .addToData(PEERS_FILE, PeerList.render(entries, network.getSpec().peers()))
                .addToData(EndorsementList.FILE, EndorsementList.render(own, network.getSpec().endorse()))
                .addToData(recoveries(network.getSpec().acceptedRecoveries()))
                .addToData(
                        unlessEmpty(
                                LostList.FILE, LostList.render(LostVoter.ids(network.getSpec(), network.getStatus()))))
                .addToData(unlessEmpty(PaymentsToForget.FILE, PaymentsToForget.render(network.getSpec())))
                .addToData(unlessEmpty(LogLevelOverride.FILE, LogLevelOverride.render(network.getSpec())))
                .addToData(hasHistory ? Map.of(HistoryMarker.FILE, HistoryMarker.TEXT) : Map.of())
                .addToData(VolumeNotice.MARKER_FILE, VolumeNotice.MARKER_TEXT)
                .build();
    }

    /**
     * Returns the files of the {@link #peers} ConfigMap whose change somebody waits for: the log level, and those that
     * decide how a node votes on seats, recoveries, rule set 4 and the first block.
     */
    public static List<String> urgentFiles(ConfigMap peers) {
        return Stream.of(
                        EndorsementList.FILE,
                        RecoveryList.FILE,
                        HistoryMarker.FILE,
                        LostList.FILE,
                        PaymentsToForget.FILE,
                        LogLevelOverride.FILE)
                .map(file -> peers.getData().getOrDefault(file, ""))
                .toList();
    }

    private static Map<String, String> recoveries(List<String> accepted) {
        return accepted.isEmpty() ? Map.of() : Map.of(RecoveryList.FILE, RecoveryList.render(accepted));
    }

    private static Map<String, String> unlessEmpty(String file, String text) {
        return text.isEmpty() ? Map.of() : Map.of(file, text);
    }

    /** Adds the masternodes' external addresses, in a file that nodes read next to the peer list. */
    public static ConfigMap withAdvertised(ConfigMap peers, List<PeerList.Entry> advertised) {
        return advertised.isEmpty()
                ? peers
                : peers.edit().addToData("advertised.yaml", PeerList.render(advertised, List.of())).build();
    }

    /** Builds an immutable settings ConfigMap, named after the hash of its text. */
    public static ConfigMap settings(TimeNetwork network, NodeConfigFile settings) {
        return new ConfigMapBuilder()
                .withMetadata(Metadata.owned(network, Names.of(network).settings(settings.hash())))
                .withImmutable(true)
                .withData(Map.of(SETTINGS_FILE, settings.yaml()))
                .build();
    }

    /** Returns a Pod's P2P address: its DNS name in the headless Service. */
    static String peerAddress(TimeNetwork network, String pod) {
        return "%s.%s.%s.svc:%d"
                .formatted(
                        pod,
                        Names.of(network).peerService(),
                        network.getMetadata().getNamespace(),
                        Ports.of(network.getSpec().chain().network()).p2p());
    }
}
