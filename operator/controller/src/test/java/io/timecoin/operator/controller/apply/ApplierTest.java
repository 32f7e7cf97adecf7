package io.timecoin.operator.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.operator.rollout.status.ConditionReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplierTest {
    private final Service service =
            new ServiceBuilder().withNewMetadata().withName("testnet-rpc").endMetadata().build();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failed to allocate a serviceIP: range is full",
                "failed to allocate a nodePort: range is full",
                "failed calling webhook \"policy.example.com\": service not found"
            })
    void anInternalErrorThatNeedsManualActionIsAnIncident(String cause) {
        Incident incident = Applier.toIncident(service, internalError(cause)).incident();

        assertThat(incident.reason()).isEqualTo(ConditionReason.OBJECT_REFUSED);
        assertThat(incident.message()).contains("Service testnet-rpc", cause);
    }

    @Test
    void anyOtherInternalErrorIsRethrown() {
        KubernetesClientException error = internalError("etcdserver: leader changed");

        assertThatThrownBy(
                        () -> {
                            throw Applier.toIncident(service, error);
                        })
                .isSameAs(error);
    }

    private static KubernetesClientException internalError(String cause) {
        return new KubernetesClientException(
                new StatusBuilder()
                        .withCode(500)
                        .withMessage("Internal error occurred: " + cause)
                        .build());
    }
}
