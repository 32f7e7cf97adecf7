package io.timecoin.operator.controller;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** Converts Kubernetes objects for all tests and their clients. */
public final class TestSerialization {
    /**
     * Shared because each new instance inspects the model classes again, which costs more than most tests. Do not
     * configure it.
     */
    public static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();

    private TestSerialization() {}
}
