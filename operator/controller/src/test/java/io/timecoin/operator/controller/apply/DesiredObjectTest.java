package io.timecoin.operator.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class DesiredObjectTest {
    private static final Service DESIRED =
            new ServiceBuilder()
                    .withNewMetadata()
                    .withName("rpc")
                    .addToLabels("app", "node")
                    .endMetadata()
                    .withNewSpec()
                    .withType("ClusterIP")
                    .addNewPort()
                    .withName("rpc")
                    .withPort(80)
                    .endPort()
                    .endSpec()
                    .build();

    private static HasMetadata applied(HasMetadata desired) {
        return new DesiredObject(desired).withHash();
    }

    @Test
    void unchangedObjectIsNotWritten() {
        assertThat(new DesiredObject(DESIRED).matches(applied(DESIRED))).isTrue();
    }

    @Test
    void aLabelAddedToASelectorIsDrift() {
        Service desired = DESIRED.edit().editSpec().addToSelector("app", "node").endSpec().build();
        Service live = ((Service) applied(desired)).edit().editSpec().addToSelector("other", "x").endSpec().build();

        assertThat(new DesiredObject(desired).matches(applied(desired))).isTrue();
        assertThat(new DesiredObject(desired).matches(live)).isFalse();
    }

    @Test
    void fieldsAddedByOthersAreNotDrift() {
        Service live =
                new ServiceBuilder((Service) applied(DESIRED))
                        .editMetadata()
                        .addToLabels("theirs", "yes")
                        .endMetadata()
                        .editSpec()
                        .withClusterIP("10.0.0.7")
                        .endSpec()
                        .build();

        assertThat(new DesiredObject(DESIRED).matches(live)).isTrue();
    }

    @Test
    void sidecarAndVariableAddedByAWebhookAreNotDrift() {
        StatefulSet live =
                new StatefulSetBuilder(stampedAs("1", "1"))
                        .editSpec()
                        .editTemplate()
                        .editSpec()
                        .addNewContainerLike(new ContainerBuilder().withName("proxy").withImage("mesh").build())
                        .endContainer()
                        .editFirstContainer()
                        .addNewEnv()
                        .withName("MESH")
                        .withValue("on")
                        .endEnv()
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build();
        Collections.reverse(live.getSpec().getTemplate().getSpec().getContainers());

        assertThat(new DesiredObject(requesting("1")).matches(live)).isTrue();
    }

    @Test
    void aContainerThatIsGoneIsDrift() {
        StatefulSet live = stampedAs("1", "1");
        live.getSpec().getTemplate().getSpec().getContainers().getFirst().setName("another");

        assertThat(new DesiredObject(requesting("1")).matches(live)).isFalse();
    }

    @Test
    void changedFieldIsDrift() {
        Service live = new ServiceBuilder((Service) applied(DESIRED)).editSpec().withType("NodePort").endSpec().build();

        assertThat(new DesiredObject(DESIRED).matches(live)).isFalse();
    }

    @Test
    void aFieldThatIsNoLongerDesiredIsWrittenToo() {
        Service less = new ServiceBuilder(DESIRED).editMetadata().withLabels(null).endMetadata().build();

        assertThat(new DesiredObject(less).matches(applied(DESIRED))).isFalse();
    }

    @Test
    void equivalentQuantityIsNotDrift() {
        assertThat(new DesiredObject(requesting("1000m")).matches(stampedAs("1000m", "1"))).isTrue();
        assertThat(new DesiredObject(requesting("1000m")).matches(stampedAs("1000m", "2"))).isFalse();
    }

    private static StatefulSet stampedAs(String desired, String live) {
        return new StatefulSetBuilder(requesting(live))
                .withMetadata(applied(requesting(desired)).getMetadata())
                .build();
    }

    private static StatefulSet requesting(String cpu) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName("gold-0")
                .endMetadata()
                .withNewSpec()
                .withNewTemplate()
                .withNewSpec()
                .addNewContainer()
                .withName("node")
                .withNewResources()
                .addToRequests("cpu", new Quantity(cpu))
                .endResources()
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}
