package io.timecoin.operator.rollout.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every released reason still exists, because programs such as {@code kubectl wait} depend on them. */
class ReleasedReasonsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/reasons.txt");

    @Test
    void everyReleasedConditionReasonEventAndGateIsThere() throws IOException {
        SortedSet<String> today = new TreeSet<>();
        for (ConditionType type : ConditionType.values()) {
            today.add("condition " + type.text());
        }
        for (ConditionReason reason : ConditionReason.values()) {
            today.add("reason " + reason.text());
        }
        for (EventReason reason : EventReason.values()) {
            today.add("event " + reason.text());
        }
        for (GateName gate : GateName.values()) {
            today.add("gate " + gate.text());
        }
        if (Boolean.getBoolean("released.update")) {
            Files.write(RELEASED, today);
        }

        assertThat(Files.readAllLines(RELEASED))
                .as("lines of %s that the rollout core no longer keeps", RELEASED)
                .hasSizeGreaterThan(40)
                .filteredOn(line -> !today.contains(line))
                .isEmpty();
    }
}
