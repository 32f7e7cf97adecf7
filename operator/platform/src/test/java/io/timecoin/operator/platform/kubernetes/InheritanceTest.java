package io.timecoin.operator.platform.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.timecoin.crds.v1alpha1.spec.InheritedMetadata;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InheritanceTest {
    private static final ObjectMeta OWN =
            new ObjectMetaBuilder().addToLabels("tier", "own").addToAnnotations("note", "own").build();
    private static final Inheritance FIRST =
            new Inheritance(
                    new InheritedMetadata(Map.of("team", "pay", "site", "a", "tier", "x"), Map.of("owner", "ops")));
    private static final Inheritance NONE = new Inheritance(InheritedMetadata.NONE);

    @Test
    void anObjectKeepsItsOwnEntries() {
        assertThat(FIRST.addTo(OWN).getLabels()).isEqualTo(Map.of("team", "pay", "site", "a", "tier", "own"));
        assertThat(FIRST.patchFor(FIRST.addTo(OWN), Set.of("tier"), Set.of())).isEmpty();
    }

    @Test
    void withoutTheFieldNothingChanges() {
        assertThat(NONE.addTo(OWN)).isEqualTo(OWN);
        assertThat(NONE.patchFor(OWN, Set.of(), Set.of())).isEmpty();
    }

    @Test
    void aPatchRemovesOnlyWhatWasInherited() {
        Inheritance second = new Inheritance(new InheritedMetadata(Map.of("team", "ops"), Map.of()));

        assertThat(second.patchFor(FIRST.addTo(OWN), Set.of(), Set.of()).orElseThrow())
                .hasToString(
                        """
                        {"labels":{"site":null,"team":"ops"},"annotations":{"owner":null,\
                        "time-coin.io/inherited-annotations":null,"time-coin.io/inherited-labels":"team"}}\
                        """);
    }
}
