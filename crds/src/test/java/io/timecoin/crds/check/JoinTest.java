package io.timecoin.crds.check;

import static io.timecoin.crds.check.Documents.accepted;
import static io.timecoin.crds.check.Documents.problems;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A network that joins a chain must not set the fields that the genesis determines. */
class JoinTest {

    private static final TimeNetworkChecker CHECKER = new TimeNetworkChecker();
    private static final String HASH = "fc8b".repeat(16);
    private static final String OTHER_HASH = "5f2b".repeat(16);

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "/spec/masternodes ~ [{name: bronze, tier: Bronze}]",
                "/spec/masternodes ~ [{name: watch, tier: None}]",
                "/spec/chain/fundingSecret ~ coins",
                "/spec/chain/admission ~ null"
            })
    void accepts(String field, String value) {
        assertThat(problems(CHECKER.check(joined(field, value)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "/spec/chain/blockInterval ~ 2s ~ spec.chain.blockInterval: the genesis of the joined chain decides blockInterval: leave it out",
                "/spec/chain/admission ~ Free ~ spec.chain.admission: the genesis of the joined chain decides admission: leave it out",
                "/spec/chain/genesisTime ~ 2026-11-01T00:00:00Z ~ spec.chain.genesisTime: the genesis of the joined chain decides genesisTime: leave it out",
                "/spec/chain/allocations ~ [{address: TIME0111111111111111111111111111111111, amount: '1'}] ~ spec.chain.allocations: the genesis of the joined chain decides allocations: leave them out",
                "/spec/masternodes ~ [{name: bronze, tier: Bronze, replicas: 0}] ~ spec.masternodes: a network that joins a chain needs 1 node or more",
                "/spec/peers ~ [] ~ spec.peers: chain.join needs the address of a node of that chain",
                "/spec/peers ~ null ~ spec.peers: chain.join needs the address of a node of that chain",
                "/spec/chain/join/trusted ~ null ~ spec.chain.join.trusted: is required"
            })
    void refuses(String field, String value, String problem) {
        assertThat(problems(CHECKER.check(joined(field, value)))).containsExactly(problem);
    }

    @Test
    void aChainOfOnesOwnMayHaveNodesOfTierNoneBesideThreeMasternodes() {
        String pools = "[{name: gold, tier: Gold, replicas: %d}, {name: rpc, tier: None}]";

        assertThat(problems(CHECKER.check(Documents.with("/spec/masternodes", pools.formatted(3))))).isEmpty();
        assertThat(problems(CHECKER.check(Documents.with("/spec/masternodes", pools.formatted(2)))))
                .containsExactly(
                        "spec.masternodes: a network needs 3 masternodes or more in all pools together, not counting tier None");
    }

    @Test
    void onlyTheTrustedBlockMayChange() {
        TimeNetwork old = accepted(CHECKER.check(joined("/spec/image", "time-node:1.1.0")));
        String change = "the chain of a network cannot change: create another network to join another chain";

        assertThat(problems(CHECKER.checkUpdate(old, TimeNetworkCodec.toYaml(old)))).isEmpty();
        assertThat(problems(CHECKER.checkUpdate(old, joined("/spec/chain/join/trusted/height", "7")))).isEmpty();
        assertThat(problems(CHECKER.checkUpdate(old, joined("/spec/chain/join/genesisHash", OTHER_HASH))))
                .containsExactly("spec.chain.join: " + change);
        assertThat(
                        problems(
                                CHECKER.checkUpdate(
                                        accepted(CHECKER.check(Documents.valid())),
                                        joined("/spec/chain/blockInterval", "10m"))))
                .contains("spec.chain.join: " + change);
    }

    private static ObjectNode joined(String field, String value) {
        ObjectNode document = Documents.valid();
        Documents.set(
                document,
                "/spec/chain",
                "{network: Testnet, join: {genesisHash: %s, trusted: {height: 120000, hash: %s}}}"
                        .formatted(HASH, OTHER_HASH));
        Documents.set(document, "/spec/peers", "[{address: \"seed.example:24100\"}]");
        return Documents.set(document, field, value);
    }
}
