package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.ObjectMeta;

/** Knows the annotations of Stakater's Reloader, which restarts a workload when a ConfigMap or Secret changes. */
public final class Reloader {
    private static final String DOMAIN = "reloader.stakater.com/";

    private Reloader() {}

    /** Marks a ConfigMap or Secret that the operator rewrites, so that its changes restart nothing. */
    public static ObjectMeta ignored(ObjectMeta metadata) {
        return metadata.edit().addToAnnotations(DOMAIN + "ignore", "true").build();
    }

    /** Whether an annotation is one of Reloader's. A Job must have none, because Reloader would run it again. */
    public static boolean isAnnotation(String key) {
        return key.startsWith(DOMAIN) || key.contains("." + DOMAIN);
    }
}
