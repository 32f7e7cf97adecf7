package io.timecoin.parsers;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks each {@link Parser} of a module with seeded changes of its example. {@code .ci/nightly} finds the subclasses,
 * and lets {@code ParsersFuzzTest} search further inputs for each.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ParsersContract {
    protected static final String HEX = "ab".repeat(Hash.LENGTH);
    protected static final String ADDRESS = "TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b";

    private static final int SEEDED_INPUTS = 300;

    public abstract List<Parser> parsers();

    @ParameterizedTest(name = "{0}")
    @MethodSource("parsers")
    void seededChangesOfAnExampleAreParsedOrRefusedWithinTheirHeap(Parser parser) {
        Random random = new Random(1);
        for (int i = 0; i < SEEDED_INPUTS; i++) {
            Bytes input = parser.example();
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                byte[] inserted = new byte[random.nextInt(4)];
                random.nextBytes(inserted);
                int from = random.nextInt(input.length() + 1);
                int to = random.nextInt(8) == 0 ? input.length() : Math.min(input.length(), from + inserted.length);
                input = Parser.splice(input, from, to, inserted);
            }
            parser.check(input);
        }
    }
}
