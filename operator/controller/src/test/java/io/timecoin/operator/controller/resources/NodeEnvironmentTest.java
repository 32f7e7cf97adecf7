package io.timecoin.operator.controller.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeEnvironmentTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    C=1 B=2 A=3                    | A B C
                    C=1 B=2 A=http://$(C):4317     | C A B
                    C=$(D) B=2 A=$(C)$(B) D=1      | D C B A
                    A=1 C=$(A) B=$(POD_NAME)$(X)   | A B C
                    B=1 A=$$(B)                    | A B
                    B=1 A=$$$(B)                   | B A
                    A=$(B) B=$(A) C=$(C)           | B A C
                    """)
    void aVariableFollowsThoseThatItRefersToAndIsOtherwiseSorted(String variables, String order) {
        String env =
                Stream.of(variables.split(" ", -1))
                        .map(variable ->
                                "{name: %s, value: '%s'}".formatted(variable.substring(0, 1), variable.substring(2)))
                        .collect(Collectors.joining(", ", "env: [", "]"));
        TimeNetwork network = GoldPool.network(env);

        List<EnvVar> all = NodeEnvironment.of(network, network.getSpec().masternodes().getFirst());

        assertThat(all.stream().skip(3).map(EnvVar::getName)).containsExactly(order.split(" ", -1));
    }
}
