package io.timecoin.operator.controller.apply;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesResourceUtil;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.observe.VersionCache;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes objects of one network. What belongs to somebody else is never touched, and what is as it should be is not
 * written.
 */
public final class Applier {
    /** Name under which the API server keeps which fields are the operator's. */
    public static final String FIELD_MANAGER = "time-operator";

    /** Answers that mean no, and not that something is out of order: invalid, or against a quota or a policy. */
    private static final Set<Integer> REFUSALS =
            Set.of(HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_FORBIDDEN, 422);

    /** How it says so when an object is applied. */
    private static final String UNKNOWN_FIELD = "field not declared in schema";

    /** With this field a patch applies only to the version that was read. */
    private static final String VERSION = "resourceVersion";

    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    private final KubernetesClient client;
    private final TimeNetwork network;
    private final VersionCache<Object> settled;

    /**
     * For one network.
     *
     * @param settled live objects that need no write, each with the recipe of what it holds
     */
    public Applier(KubernetesClient client, TimeNetwork network, VersionCache<Object> settled) {
        this.client = client;
        this.network = network;
        this.settled = settled;
    }

    /**
     * Brings the live object to the desired one.
     *
     * @param known the live object, if it was seen
     */
    public void apply(HasMetadata desired, Optional<? extends HasMetadata> known)
            throws IncidentException {
        apply(desired, () -> desired, known);
    }

    /**
     * Brings the live object to the one that a recipe makes. It is not made, nor compared, where the live object was found
     * to hold all of it before and has not changed since.
     *
     * @param recipe all that the object depends on; of equal ones equal objects are made
     * @param known the live object, if it was seen
     */
    public void apply(
            Object recipe,
            Supplier<? extends HasMetadata> making,
            Optional<? extends HasMetadata> known)
            throws IncidentException {
        if (known.flatMap(settled::find).filter(recipe::equals).isPresent()) {
            return;
        }
        HasMetadata desired = making.get();
        DesiredObject object = new DesiredObject(desired);
        Optional<? extends HasMetadata> live = known.isPresent() ? known : read(desired);
        if (live.isPresent()) {
            refuseForeign(live.get());
            if (object.isHeldBy(live.get())) {
                settled.keep(live.get(), recipe);
                return;
            }
        }
        LOG.info("applies {} {}", desired.getKind(), desired.getMetadata().getName());
        try {
            client.resource(object.stamped())
                    .fieldManager(FIELD_MANAGER)
                    .forceConflicts()
                    .serverSideApply();
        } catch (KubernetesClientException e) {
            throw refusal(desired, e);
        }
    }

    /**
     * Brings the live object to the desired one, and returns it as it was before; a new one as it is now.
     *
     * @param known the live object, if it was seen
     * @throws IncidentException also where the operator may not read objects of this kind
     */
    public <T extends HasMetadata> T ensure(T desired, Optional<T> known) throws IncidentException {
        try {
            Optional<T> live = known.or(() -> read(desired));
            apply(desired, live);
            return live.orElseGet(() -> client.resource(desired).require());
        } catch (KubernetesClientException e) {
            throw refusal(desired, e);
        }
    }

    /**
     * Lets the API server judge an object without storing it. Asked once: the client would ask for a minute on end whether a field
     * that Kubernetes does not know is known by now.
     */
    public void check(HasMetadata desired) throws IncidentException {
        KubernetesClient once =
                client.newClient(new RequestConfigBuilder().withRequestRetryBackoffLimit(0).build())
                        .adapt(KubernetesClient.class);
        try {
            once.resource(desired)
                    .dryRun()
                    .fieldManager(FIELD_MANAGER)
                    .forceConflicts()
                    .serverSideApply();
        } catch (KubernetesClientException e) {
            throw refusal(desired, e);
        }
    }

    /** Whether the API server said no, so that a retry is of no use. */
    public static boolean isRefusal(KubernetesClientException e) {
        return REFUSALS.contains(e.getCode());
    }

    /** What is refused stays so until a person acted; whatever else went wrong may be over with the next pass. */
    private static IncidentException refusal(HasMetadata desired, KubernetesClientException e) {
        if (!isRefusal(e) && !isUnknownField(e)) {
            throw e;
        }
        return new IncidentException(
                Incident.Reason.OBJECT_REFUSED,
                "%s %s is refused by the API server: %s; correct the spec, or the quota, policy or webhook that refuses it"
                        .formatted(
                                desired.getKind(),
                                desired.getMetadata().getName(),
                                e.getStatus() == null
                                        ? e.getMessage()
                                        : e.getStatus().getMessage()));
    }

    /** A field that Kubernetes does not know is an error of its own to an API server, by the code of its answer. */
    private static boolean isUnknownField(KubernetesClientException e) {
        return e.getMessage() != null && e.getMessage().contains(UNKNOWN_FIELD);
    }

    /**
     * Creates an object that is never written again.
     *
     * @return the live object: the new one, or the one that was there already
     */
    public <T extends HasMetadata> T createOnce(T object) throws IncidentException {
        try {
            T created = client.resource(object).create();
            LOG.info("created {} {}", object.getKind(), object.getMetadata().getName());
            return created;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refusal(object, e);
            }
            T live = read(object).orElseThrow(() -> e);
            refuseForeign(live);
            return live;
        }
    }

    /** Whether the network's namespace is being deleted. A dry run tells it without a right outside of the namespace. */
    public boolean isNamespaceGoing() {
        ConfigMap trial =
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withGenerateName("trial-")
                        .withNamespace(network.getMetadata().getNamespace())
                        .endMetadata()
                        .build();
        try {
            client.resource(trial).dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            if (!isRefusal(e)) {
                throw e;
            }
            return Optional.ofNullable(e.getStatus()).map(Status::getDetails).stream()
                    .flatMap(details -> details.getCauses().stream())
                    .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
        }
    }

    /** Whether the cluster gives each namespace users of its own. */
    public boolean isOpenShift() {
        return client.supports("security.openshift.io/v1", "SecurityContextConstraints");
    }

    /** The live object of this kind and name, asked of the API server itself. */
    public <T extends HasMetadata> Optional<T> read(T object) {
        // A spec may hold any text as a name, and the client would put it into a URL as it is.
        return KubernetesResourceUtil.isValidSubdomainName(object.getMetadata().getName())
                ? Optional.ofNullable(client.resource(object).get())
                : Optional.empty();
    }

    /** The claim of this name in the network's namespace, whoever created it. */
    public Optional<PersistentVolumeClaim> claim(String name) {
        return read(
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(network.getMetadata().getNamespace())
                        .endMetadata()
                        .build());
    }

    /** The Pods of a Job. */
    public List<Pod> podsOf(Job job) {
        return client.pods()
                .inNamespace(job.getMetadata().getNamespace())
                .withLabel("batch.kubernetes.io/controller-uid", job.getMetadata().getUid())
                .list()
                .getItems();
    }

    /** Asks for a larger volume. */
    public void grow(PersistentVolumeClaim claim, String size) {
        LOG.info("grows {} to {}", claim.getMetadata().getName(), size);
        client.resource(claim)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"%s\"}}}}"
                                .formatted(size));
    }

    /** Deletes an object that the spec no longer asks for. */
    public void delete(HasMetadata object) {
        LOG.info("deletes {} {}", object.getKind(), object.getMetadata().getName());
        client.resource(object).delete();
    }

    /**
     * Deletes the network's own object of this kind and name, if there is one and the cluster knows the kind. Nobody
     * watches such objects: the API server is asked once for each change of the spec.
     */
    public void deleteUnwatched(HasMetadata unwanted) {
        String uid = network.getMetadata().getUid();
        String spec = "generation " + network.getMetadata().getGeneration();
        if (settled.find(uid, spec).isPresent()) {
            return;
        }
        if (client.supports(unwanted.getApiVersion(), unwanted.getKind())) {
            deleteIfOwn(unwanted);
        }
        settled.keep(uid, spec, unwanted.getKind());
    }

    /** Deletes the object of this kind and name if it is the network's. What the operator may not read it has not made. */
    public void deleteIfOwn(HasMetadata unwanted) {
        try {
            read(unwanted)
                    .filter(live -> live.hasOwnerReferenceFor(network))
                    .ifPresent(this::delete);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            LOG.warn("{} is not deleted: {}", unwanted.getKind(), e.getMessage());
        }
    }

    /** Deletes a Pod with all the time that it has to end, and only if it is still the one with this UID. */
    public void deletePod(String name, String uid) {
        LOG.info("deletes Pod {}: another takes its place", name);
        deletion().delete(name, uid);
    }

    /** Deletes a Pod within seconds, and only if it is still the one with this UID. */
    public void endPod(String name, String uid) {
        LOG.info("ends Pod {} within seconds", name);
        deletion().end(name, uid);
    }

    private PodDeletion deletion() {
        return new PodDeletion(client, network.getMetadata().getNamespace());
    }

    /**
     * Repairs the metadata of an object whose content is never written again.
     *
     * @param labels added to those that it has
     * @param owners who takes the object with it; nobody for an object that stays
     * @throws IncidentException if the object belongs to something else
     */
    public void adopt(HasMetadata live, Map<String, String> labels, List<OwnerReference> owners)
            throws IncidentException {
        refuseForeign(live);
        ObjectMeta metadata = live.getMetadata();
        if (!metadata.getOwnerReferences().equals(owners)
                || !metadata.getLabels().entrySet().containsAll(labels.entrySet())) {
            LOG.info("sets labels and owners of {} {}", live.getKind(), metadata.getName());
            try {
                patchMetadata(
                        live,
                        Map.of(
                                VERSION,
                                metadata.getResourceVersion(),
                                "labels",
                                labels,
                                "ownerReferences",
                                owners));
            } catch (KubernetesClientException e) {
                throw refusal(live, e);
            }
        }
    }

    /**
     * Writes one annotation, unless the object is another by now.
     *
     * @return the live object
     * @throws KubernetesClientException if it is, with the code of a conflict
     */
    public <T extends HasMetadata> T annotate(T live, String annotation, String value) {
        LOG.info("annotates {} {}", live.getKind(), live.getMetadata().getName());
        return patchMetadata(
                live,
                Map.of(
                        VERSION,
                        live.getMetadata().getResourceVersion(),
                        "annotations",
                        Map.of(annotation, value)));
    }

    /** Writes one annotation of an object that other controllers keep changing. */
    public void mark(HasMetadata live, String annotation, String value) {
        patchMetadata(live, Map.of("annotations", Map.of(annotation, value)));
    }

    private <T extends HasMetadata> T patchMetadata(T live, Map<String, Object> metadata) {
        return client.resource(live)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        new KubernetesSerialization().asJson(Map.of("metadata", metadata)));
    }

    /** Refuses to go on with an object that is not this network's own. */
    public void refuseForeign(HasMetadata live) throws IncidentException {
        String name = network.getMetadata().getName();
        Optional<OwnerReference> another =
                live.getMetadata().getOwnerReferences().stream()
                        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                        .filter(owner -> !owner.getUid().equals(network.getMetadata().getUid()))
                        .findFirst();
        if (another.filter(owner -> isNamesake(owner, name)).isPresent()) {
            throw new IncidentException(
                    Incident.Reason.PREDECESSOR_GOING,
                    "%s %s belongs to the TimeNetwork %s that was deleted earlier: waiting for Kubernetes to remove it"
                            .formatted(live.getKind(), live.getMetadata().getName(), name));
        }
        boolean labelled = Labels.find(live, Labels.NETWORK).filter(name::equals).isPresent();
        if (!(labelled || live.hasOwnerReferenceFor(network)) || another.isPresent()) {
            throw new IncidentException(
                    Incident.Reason.NAME_TAKEN,
                    "%s %s is needed but belongs to something else: delete or rename that, or create this network under another name"
                            .formatted(live.getKind(), live.getMetadata().getName()));
        }
    }

    private boolean isNamesake(OwnerReference owner, String name) {
        return owner.getKind().equals(network.getKind()) && owner.getName().equals(name);
    }
}
