package io.timecoin.crds.check;

import static io.timecoin.crds.check.Documents.accepted;
import static io.timecoin.crds.check.Documents.problems;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the checker reads the text of a manifest, which must be exactly one YAML document. */
class ManifestTextTest {

    private static final TimeNetworkChecker CHECKER = new TimeNetworkChecker();
    private static final String ALIASED =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: testnet}
            spec:
              image: time-node:1.8.0
              chain: {network: Testnet}
              masternodes:
                - {name: gold, tier: Gold, replicas: &count 3}
                - {name: free, tier: Free, replicas: *count}
            """;

    @Test
    void aSyntaxErrorNamesLineAndColumn() {
        assertThat(problems(CHECKER.check("kind: TimeNetwork\nspec: {image: [\n")))
                .singleElement()
                .asString()
                .startsWith("line 3, column 1: expected the node content");
    }

    @Test
    void aDuplicateKeyIsRefusedWithItsPlace() {
        assertThat(problems(CHECKER.check("kind: TimeNetwork\nkind: Pod\n")))
                .singleElement()
                .asString()
                .startsWith("line 2, column ")
                .contains("kind");
    }

    @Test
    void severalDocumentsAreRefused() {
        assertThat(problems(CHECKER.check("kind: TimeNetwork\n---\nkind: TimeNetwork\n")))
                .containsExactly("the file holds 2 documents: it must hold one TimeNetwork and nothing else");
    }

    @Test
    void anEmptyFileIsRefused() {
        assertThat(problems(CHECKER.check("# nothing\n")))
                .containsExactly("the file is empty: it must hold a TimeNetwork");
    }

    @Test
    void anAliasHasTheValueOfItsAnchor() {
        assertThat(accepted(CHECKER.check(ALIASED)).getSpec().masternodes())
                .extracting(pool -> pool.replicas())
                .containsExactly(3, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", "\r"})
    void aByteOrderMarkAndOtherLineEndingsChangeNothing(String ending) {
        assertThat(accepted(CHECKER.check("\uFEFF" + ALIASED.replace("\n", ending))).getSpec())
                .isEqualTo(accepted(CHECKER.check(ALIASED)).getSpec());
    }

    @Test
    void aTextThatIsNoBlockIsRefused() {
        assertThat(problems(CHECKER.check("TimeNetwork\n")))
                .containsExactly(
                        "\"TimeNetwork\" is not allowed: it must be an object with the fields: apiVersion, kind, metadata, spec, status");
    }

    @Test
    void aControlCharacterIsRefused() {
        assertThat(problems(CHECKER.check("kind: Time\u0001Network\n")))
                .containsExactly("line 1, column 11: the control character U+0001 is not allowed");
    }

    @Test
    void aTextWithoutEndOfNestingIsRefused() {
        assertThat(problems(CHECKER.check("[".repeat(5_000)))).hasSize(1);
    }
}
