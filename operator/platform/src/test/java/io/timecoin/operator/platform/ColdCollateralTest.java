package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.CollateralState;
import io.timecoin.crds.v1alpha1.status.CollateralStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.Spending;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Registers a masternode of a pool with {@code collateralAddress} on a chain with the real rules. */
class ColdCollateralTest implements RegistrationStore {
    private static final Instant NOW = Instant.parse("2026-11-01T00:00:00Z");
    private static final long TIME = 100_000_000;
    private static final String JOINER = "cold-0";

    private final MasternodeKey nodeKey = MasternodeKey.generate();
    private final OwnedKey funding = OwnedKey.of(MasternodeKey.generate().seed());
    private final OwnedKey wallet = OwnedKey.of(MasternodeKey.generate().seed());
    private final Address hot = funding.address(NetworkType.TESTNET);
    private final Address cold = wallet.address(NetworkType.TESTNET);
    private final Map<String, Transaction> sent = new TreeMap<>();
    private final Map<String, String> annotations = new TreeMap<>();
    private final Genesis genesis;
    private final ScriptedChain chain;
    private final RpcClient client;
    private TimeNetwork network = network(cold.toString());
    private TimeNetworkStatus status = TimeNetworkStatus.builder().build();

    ColdCollateralTest() throws IOException {
        List<KeyedMasternode> first =
                Masternodes.of(network.getSpec()).stream()
                        .limit(3)
                        .map(one -> new KeyedMasternode(one, MasternodeKey.generate().publicKey()))
                        .toList();
        genesis =
                Genesis.parse(
                        GenesisFile.render(
                                network, first, NOW, List.of(new Genesis.Allocation(hot.toString(), 5_000 * TIME))));
        chain = new ScriptedChain(genesis);
        client = new RpcClient(chain.access());
    }

    @AfterEach
    void stop() {
        client.close();
        chain.close();
    }

    @Test
    void theStatusShowsTheCollateralUntilItsOwnerSpendsIt() throws Exception {
        Coin collateral = join();
        assertThat(chain.balance(hot.toString())).isEqualTo(3_999 * TIME);
        assertThat(track())
                .extracting(
                        CollateralStatus::masternode,
                        CollateralStatus::address,
                        CollateralStatus::amount,
                        CollateralStatus::state)
                .containsExactly(tuple(JOINER, cold.toString(), "1000", CollateralState.LOCKED));

        leave();
        network = parse("");
        assertThat(track())
                .extracting(CollateralStatus::message)
                .containsExactly(
                        "cold-0 has left; the wallet of "
                                + cold
                                + " can spend its 1000 TIME: time-cli wallet balance, then time-cli send ADDRESS AMOUNT");

        spend(collateral, wallet);
        assertThat(track()).isEmpty();
    }

    @Test
    void neitherTheFundingKeyNorTheNodeKeySpendsItBeforeOrAfterLeaving() throws Exception {
        Coin collateral = join();
        assertThatOwnKeysCannotSpend(collateral);
        leave();
        assertThatOwnKeysCannotSpend(collateral);

        spend(collateral, wallet);
        assertThat(chain.balance(hot.toString())).isEqualTo(4_998 * TIME - Fees.MINIMUM);
    }

    @Test
    void bothKeysTogetherCannotRegisterItForAnotherOwner() throws Exception {
        Coin collateral = join();
        Coin fee = new NodeCoins(client).of(hot, 1).getFirst();
        Member member = lastCollateral().member();
        MembershipRecord record =
                MembershipRecord.join(
                        member, hot, genesis.hash(), fee.outpoint(), OwnedKey.of(nodeKey.seed()).signer());
        List<TxOutput> outputs = List.of(new TxOutput(collateral.value(), record.toScript()));

        assertThatThrownBy(() -> send(List.of(fee, collateral), outputs, funding))
                .isInstanceOf(RpcException.class)
                .hasMessageContaining(collateral.outpoint() + " belongs to another key");
        assertThat(track()).extracting(CollateralStatus::address).containsExactly(cold.toString());
    }

    @Test
    void afterItsOwnerLeavesItIsPaidAgainOnlyOncePerConsent() throws Exception {
        Coin first = join();
        spend(first, wallet);
        RegistrationBlocker blocker = awaitBlocker();
        assertThat(blocker.lacksCoins()).isTrue();
        assertThat(blocker.message())
                .endsWith("time-coin.io/replace-collateral: \"" + first.outpoint().txid().toHex() + "\"");
        assertThat(track()).isEmpty();

        annotations.put(Registrar.REPLACE_COLLATERAL, first.outpoint().txid().toHex());
        Coin second = join();
        spend(second, wallet);

        assertThat(awaitBlocker().message()).contains(second.outpoint().txid().toHex());
        assertThat(chain.received()).as("two registrations and two spends").hasSize(4);
    }

    @Test
    void extraBlocksDoNotEndTheWaitForARegistration() throws Exception {
        spend(join(), wallet);
        awaitBlocker();

        chain.dateBlocks(NOW);

        assertThat(register()).isEmpty();
        assertThat(chain.received()).as("the registration and the spend").hasSize(2);
    }

    @Test
    void aNodeWithoutHistoryIsNoReasonToPayAgain() throws Exception {
        spend(join(), wallet);
        chain.prune();

        assertThat(awaitBlocker().message()).startsWith("consent to lock new collateral");
    }

    @Test
    void aRegistrationThatWasInterruptedIsResent() throws Exception {
        chain.busy(true);
        register();
        Coin signed = lastCollateral().coin();
        chain.busy(false);

        assertThat(join()).isEqualTo(signed);
        assertThat(chain.received()).hasSize(1);
    }

    @Test
    void aRegistrationThatLostItsInputNeedsNoConsent() throws Exception {
        chain.busy(true);
        register();
        chain.busy(false);
        spend(new NodeCoins(client).of(hot, 1).getFirst(), funding);

        assertThat(join().owner()).isEqualTo(cold);
    }

    @Test
    void scalingUpAgainLocksNewCollateralAndListsBoth() throws Exception {
        Coin first = join();
        track();
        leave();
        Coin second = join();

        assertThat(track())
                .extracting(CollateralStatus::txid, CollateralStatus::state)
                .containsExactly(
                        tuple(first.outpoint().txid().toHex(), CollateralState.RELEASED),
                        tuple(second.outpoint().txid().toHex(), CollateralState.LOCKED));
    }

    @Test
    void theEntryOutlivesALostKeySecretAndNodesThatDoNotAnswer() throws Exception {
        join();
        List<CollateralStatus> before = track();
        sent.clear();
        assertThat(track()).isEqualTo(before);

        chain.close();
        List<CollateralStatus> unchecked = track();
        assertThat(unchecked).usingRecursiveFieldByFieldElementComparatorIgnoringFields("message").isEqualTo(before);
        assertThat(unchecked.getFirst().message()).startsWith("this state may be outdated");
    }

    @Test
    void aFullListStillTakesTheMasternodeThatIsBeingScaled() throws Exception {
        join();
        List<CollateralStatus> full =
                Stream.iterate(0, i -> i + 1)
                        .limit(CollateralTracker.MAX_ENTRIES)
                        .map(i ->
                                new CollateralStatus(
                                        "old-" + i,
                                        "key",
                                        cold.toString(),
                                        "1000",
                                        "txid" + i,
                                        CollateralState.RELEASED,
                                        null))
                        .toList();
        TimeNetworkStatus previous = status.toBuilder().collateral(full).build();

        TimeNetworkStatus next =
                new CollateralTracker(network.getSpec(), this::all, Optional::empty).addTo(scaling(), previous);

        assertThat(next.collateral()).hasSize(CollateralTracker.MAX_ENTRIES);
        assertThat(next.collateral().getFirst().masternode()).isEqualTo(JOINER);
    }

    @Test
    void anUnusableAddressIsRefusedBeforeAnythingIsSigned() throws Exception {
        Map<String, String> problems =
                Map.of(
                        wallet.address(NetworkType.MAINNET).toString(),
                        "it belongs to the " + NetworkType.MAINNET.wireName(),
                        hot.toString(),
                        "this network holds its key",
                        Address.of(nodeKey.publicKey(), NetworkType.TESTNET).toString(),
                        "this network holds its key");
        for (Map.Entry<String, String> problem : problems.entrySet()) {
            network = network(problem.getKey());
            assertThat(register().orElseThrow().message()).contains(problem.getKey() + ": " + problem.getValue());
        }
        network = network("TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwn");
        assertThat(register().orElseThrow().message())
                .contains("8Dwn is mistyped: the checksum of the address does not match");
        assertThat(sent).isEmpty();
    }

    private void assertThatOwnKeysCannotSpend(Coin collateral) {
        for (OwnedKey key : List.of(funding, OwnedKey.of(nodeKey.seed()))) {
            assertThatThrownBy(() -> spend(collateral, key))
                    .isInstanceOf(RpcException.class)
                    .hasMessageContaining(collateral.outpoint() + " belongs to another key");
        }
    }

    private Coin join() throws InterruptedException {
        assertThat(register()).isEmpty();
        chain.advance();
        assertThat(chain.masternodes()).contains(JOINER);
        return lastCollateral().coin();
    }

    private void leave() throws InterruptedException {
        assertThat(registrar().deregister(JOINER, nodeKey)).isEmpty();
        chain.advance();
        assertThat(chain.masternodes()).doesNotContain(JOINER);
    }

    /** Commits enough blocks that the last registration no longer counts as pending. */
    private RegistrationBlocker awaitBlocker() throws InterruptedException {
        for (int i = 0; i < Registrar.MAX_PENDING_BLOCKS; i++) {
            chain.advance();
        }
        return register().orElseThrow();
    }

    private Optional<RegistrationBlocker> register() throws InterruptedException {
        return registrar().register(Masternodes.find(network.getSpec(), JOINER).orElseThrow(), nodeKey, annotations);
    }

    /** Creates a new registrar each time, as after a platform restart. */
    private Registrar registrar() {
        return new Registrar(genesis, client, funding, this, InstantSource.fixed(NOW));
    }

    private Collateral lastCollateral() {
        return Optional.ofNullable(sent.get(JOINER))
                .flatMap(last -> Collateral.lockedBy(last, genesis.type()))
                .orElseThrow();
    }

    /** Pays a coin to the funding key's address, less a fee of 1 TIME. */
    private void spend(Coin coin, OwnedKey key) throws RpcException, WalletException, InterruptedException {
        send(List.of(coin), List.of(Spending.output(coin.value() - TIME, hot)), key);
    }

    private void send(List<Coin> coins, List<TxOutput> outputs, OwnedKey key)
            throws RpcException, WalletException, InterruptedException {
        client.call(Calls.send(Spending.sign(genesis.hash(), coins, outputs, _ -> key.signer(), NOW).transaction()));
        chain.advance();
    }

    private List<CollateralStatus> track() {
        status =
                new CollateralTracker(network.getSpec(), this::all, () -> Optional.of(chain.access()))
                        .addTo(scaling(), status);
        return status.collateral();
    }

    private static TimeNetworkStatus scaling() {
        return TimeNetworkStatus.builder().scaling(new ScalingStatus(JOINER, ScalingStep.LEAVING, NOW, null)).build();
    }

    private static TimeNetwork network(String collateralAddress) {
        return parse("{name: cold, tier: Bronze, collateralAddress: " + collateralAddress + "}");
    }

    private static TimeNetwork parse(String secondPool) {
        return TimeNetworkCodec.parse(
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet}
                spec:
                  image: time-node:1.2.0
                  chain: {network: Testnet, blockInterval: 2s, admission: Collateral}
                  masternodes: [{name: bronze, tier: Bronze, replicas: 3}, %s]
                """
                        .formatted(secondPool));
    }

    @Override
    public Map<String, Transaction> all() {
        return Map.copyOf(sent);
    }

    @Override
    public void persist(String masternode, Transaction transaction) {
        sent.put(masternode, transaction);
    }
}
