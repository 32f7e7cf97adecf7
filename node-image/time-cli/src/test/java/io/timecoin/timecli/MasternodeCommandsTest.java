package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MembershipRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code masternode join} and {@code leave} on a chain whose voters have the keys 1 to n. */
class MasternodeCommandsTest {

    private static final int NEWCOMER = 9;

    private final Path folder;
    private final WalletShell shell;

    MasternodeCommandsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Genesis closed = WithStubNode.GENESIS;
        shell =
                new WalletShell(
                        folder,
                        new Genesis(
                                "open",
                                closed.type(),
                                2,
                                1_764_547_200,
                                AdmissionRule.FREE,
                                RuleSet.NEWEST,
                                closed.members(),
                                List.of()));
    }

    @BeforeEach
    void pay() {
        shell.node()
                .answer(
                        "listunspent",
                        "[{\"txid\":\"%064x\",\"vout\":0,\"amount\":20,\"spendable\":true,\"address\":\"%s\"}]"
                                .formatted(1, shell.address()));
        shell.node().acceptAs("final");
        shell.node().answer("getrawmempool", "[]");
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void aRunningNodeJoinsWithoutAWarning() throws IOException {
        chain(2, 6, 1, 2, 3, 4, NEWCOMER);

        assertThat(join()).isZero();
        assertThat(shell.err()).doesNotContain("warning");
    }

    @Test
    void theRewardsOfANewMasternodeGoToTheWallet() throws IOException {
        chain(3, 4, 1, 2, 3, 4, NEWCOMER);

        assertThat(join()).isZero();

        assertThat(shell.node().submitted().getFirst().outputs())
                .flatExtracting(
                        output -> MembershipRecord.parse(output.scriptPubkey(), NetworkType.TESTNET).stream().toList())
                .singleElement()
                .isInstanceOfSatisfying(
                        MembershipRecord.Join.class,
                        join -> assertThat(join.member().rewardAddress()).isEqualTo(shell.address()));
    }

    @Test
    void aNodeThatDoesNotRunJoinsWithAWarningWhileTheQuorumHolds() throws IOException {
        chain(2, 5, 1, 2, 3, 4);

        assertThat(join()).isZero();
        assertThat(shell.err()).contains("warning: mine is not running");
    }

    @Test
    void aRegistrationThatWouldHaltTheChainNeedsForce() throws IOException {
        chain(2, 6, 1, 2, 3, 4);

        assertThat(join()).isEqualTo(2);
        assertThat(shell.err()).contains("4 of 7 voters would be live, and a block needs 5", "--force");
        assertThat(shell.node().submitted()).isEmpty();

        assertThat(join("--force")).isZero();
        assertThat(shell.node().submitted()).hasSize(1);
    }

    @Test
    void aRegistrationInTheMempoolCountsAsAVoter() throws IOException {
        chain(2, 5, 1, 2, 3, 4);
        assertThat(run(6, List.of("join", "--tier", "Free", "--name", "earlier"))).isZero();
        shell.node().answer("getrawmempool", "[\"%s\"]".formatted(shell.node().submitted().getFirst().txid()));

        assertThat(join()).isEqualTo(2);
        assertThat(shell.err()).contains("4 of 7 voters would be live");
    }

    @Test
    void aStandbyCannotCostTheQuorum() throws IOException {
        chain(3, 6, 1, 2, 3, 4);

        assertThat(join()).isZero();
        assertThat(shell.err()).contains("it gets no vote until it runs");
    }

    @Test
    void aDepartureThatWouldHaltTheChainNeedsForce() throws IOException {
        chain(2, 6, 1, 2, 3, 4);

        assertThat(leave(4)).isEqualTo(2);
        assertThat(shell.err()).contains("3 of 5 voters would be live, and a block needs 4", "--force");
        assertThat(shell.node().submitted()).isEmpty();

        assertThat(leave(4, "--force")).isZero();
        assertThat(shell.err()).contains("keep mine running");
    }

    @Test
    void aVoterThatIsDownMayLeave() throws IOException {
        chain(2, 6, 1, 2, 3, 4);

        assertThat(leave(6)).isZero();
        assertThat(shell.err()).doesNotContain("warning", "keep mine running");
    }

    @Test
    void underRuleSetThreeTheSeatIsKeptInstead() throws IOException {
        chain(3, 6, 1, 2, 3, 4);

        assertThat(leave(4)).isZero();
        assertThat(shell.err()).contains("mine keeps its seat until the others have a live quorum");
    }

    @Test
    void aSecondChangeWithinABlockStartsFromTheFirst() throws IOException {
        chain(3, 4, 1, 2, 3, 4, NEWCOMER);
        String changed = WithStubNode.LEGACY_ADDRESS;
        shell.node()
                .answer(
                        "getregistration",
                        """
                        {"awaits_block":true,"masternode":{"public_key":"%s","tier":"Free","reward_address":"%s","name":"mine"}}
                        """
                                .formatted(key(NEWCOMER).toHex(), changed));

        assertThat(join()).isEqualTo(2);
        assertThat(shell.err()).contains("already registered", "takes effect after the next block");

        assertThat(run(NEWCOMER, List.of("join", "--tier", "Free", "--name", "renamed", "--dry-run"))).isZero();
        assertThat(shell.out()).contains("re-register renamed as Free, with rewards to " + changed);
        assertThat(join("--reward", shell.address())).isZero();
    }

    @Test
    void aVoterThatHasAskedToLeaveJoinsAgainWithTheSameCollateral() throws IOException {
        chain(3, 4, 1, 2, 3, 4);

        shell.node()
                .answer(
                        "listunspent",
                        """
                        [{"txid":"%1$064x","vout":0,"amount":20,"address":"%2$s"},
                         {"txid":"%1$064x","vout":1,"amount":1000,"address":"%2$s","masternode":
                          {"public_key":"%3$s","tier":"Bronze","reward_address":"%2$s","name":"mine"}}]
                        """
                                .formatted(1, shell.address(), key(4).toHex()));

        assertThat(run(4, List.of("join", "--tier", "Bronze", "--name", "mine"))).as(shell.err()).isZero();

        assertThat(shell.node().submitted().getFirst().spends()).hasSize(2);
    }

    @Test
    void anInterruptNamesTheRequestThatContinues() throws IOException {
        chain(3, 4, 1, 2, 3, 4, NEWCOMER);
        shell.node().acceptAs("pending");

        assertThat(join("--timeout", "0")).isEqualTo(4);

        assertThat(shell.interruptNotice())
                .contains("register mine", shell.node().submitted().getFirst().txid().toHex());
    }

    /** The queried node is the first of the running ones. */
    private void chain(int rules, int voters, int... running) {
        shell.node()
                .status(
                        """
                        {"nodeId":"%s","synced":true,"rules":{"inForce":%d,"known":3},
                         "consensus":{"members":[%s]},"peers":[%s]}
                        """
                                .formatted(
                                        NodeId.of(key(running[0])).toHex(),
                                        rules,
                                        nodes(IntStream.rangeClosed(1, voters)),
                                        nodes(IntStream.of(running).skip(1))));
    }

    private static String nodes(IntStream numbers) {
        return numbers.mapToObj(number -> NodeId.of(key(number)).toHex())
                .map("{\"nodeId\":\"%s\"}"::formatted)
                .collect(Collectors.joining(","));
    }

    private int join(String... options) throws IOException {
        return run(NEWCOMER, List.of("join", "--tier", "Free", "--name", "mine"), options);
    }

    private int leave(int voter, String... options) throws IOException {
        shell.node()
                .answer(
                        "getregistration",
                        "{\"awaits_block\":false,\"masternode\":{\"public_key\":\"%s\",\"tier\":\"Free\",\"reward_address\":\"%s\",\"name\":\"mine\"}}"
                                .formatted(key(voter).toHex(), shell.address()));
        return run(voter, List.of("leave"), options);
    }

    private int run(int number, List<String> command, String... options) throws IOException {
        Path key = Files.writeString(folder.resolve("key.pem"), PrivateKeyText.format(seed(number)));
        return shell.run(
                Stream.of(List.of("masternode"), command, List.of("--key", key.toString()), List.of(options))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    private static PublicKey key(int number) {
        return new Ed25519().signer(seed(number)).publicKey();
    }

    private static Bytes seed(int number) {
        return Bytes.fromHex("%064x".formatted(number));
    }
}
