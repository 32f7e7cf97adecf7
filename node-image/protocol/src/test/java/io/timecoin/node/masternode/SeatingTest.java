package io.timecoin.node.masternode;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.MasternodeReward;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.Motion.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The chain starts with the voters a, b, c and d (membership.md, Seats). */
class SeatingTest {
    private static final NetworkType NETWORK = NetworkType.TESTNET;
    private static final Signature UNCHECKED = Signature.fromHex("22".repeat(64));
    private static final Genesis GENESIS =
            new Genesis(
                    "seats",
                    NETWORK,
                    2,
                    1_764_547_200,
                    AdmissionRule.FREE,
                    RuleSet.NEWEST,
                    Stream.of("a", "b", "c", "d").map(SeatingTest::member).toList(),
                    List.of());

    private final List<CertifiedBlock> blocks = new ArrayList<>();
    private ChainState head = ChainState.genesis(GENESIS);
    private Membership membership = Membership.genesis(GENESIS.memberSet());
    private int coins;

    @Test
    void registrationsArePaidFromTheNextBlockAndChangeNoVote() {
        commit(IntStream.range(0, 50).mapToObj(i -> join("new-" + i)).toArray(Transaction[]::new));

        assertThat(membership.set()).isEqualTo(GENESIS.memberSet());
        assertThat(membership.number()).isZero();
        assertThat(membership.standbys()).hasSize(50);
        assertThat(commit().masternodeRewards())
                .extracting(MasternodeReward::address)
                .hasSize(54)
                .contains(address("new-49").toString());
    }

    @Test
    void everySeatChangeBeginsASet() {
        commit(join("e"));
        carry(Kind.SEAT, "e", join("f"));
        MemberSet five = membership.set();
        carry(Kind.UNSEAT, "a");

        assertThat(names(membership.set().members())).containsExactly("b", "c", "d", "e");
        assertThat(names(membership.standbys())).containsExactly("a", "f");
        assertThat(membership.unseated()).containsExactly(key("a"));
        assertThat(membership.number()).isEqualTo(2);
        assertThat(membership.earlier()).containsExactly(GENESIS.memberSet(), five);
        carry(Kind.SEAT, "a");
        assertThat(membership.unseated()).isEmpty();
    }

    @Test
    void standbysGoWithoutANewSetAndFreeTheirCollateral() {
        Transaction spent = join("f");
        commit(join("e"), spent, join("g"));

        carry(Kind.ABSENT, "e", transaction(new OutPoint(spent.txid(), 0), Bytes.EMPTY), leave("g"));

        assertThat(membership).isEqualTo(Membership.genesis(GENESIS.memberSet()));
    }

    @Test
    void aVoterThatAsksToLeaveKeepsItsSeatUntilAMotion() {
        commit(leave("a"), leave("b"));
        commit();
        assertThat(membership.set()).isEqualTo(GENESIS.memberSet());
        assertThat(membership.afterQuiet(10)).isEqualTo(membership);

        carry(Kind.DEPART, "a");

        assertThat(names(membership.registered().members())).containsExactly("b", "c", "d");
        assertThat(membership.departing()).containsExactly(key("b"));
        assertThat(isAdmissible(Kind.DEPART, "b")).isFalse();
    }

    @Test
    void aVoterThatReplacesItsRegistrationKeepsItsSeat() {
        Transaction first = join("e");
        commit(first);
        carry(Kind.SEAT, "e");
        Member gold = new Member(key("e"), MasternodeTier.GOLD, address("other").toString(), "e");
        Transaction second = join(gold, new OutPoint(first.txid(), 0));

        commit(second);

        assertThat(membership.set().find(key("e"))).contains(gold);
        assertThat(membership.number()).isEqualTo(1);
        assertThat(membership.departing()).isEmpty();
        assertThat(membership.collateral()).containsExactly(new OutPoint(second.txid(), 0));
    }

    @Test
    void activationMakesStandbysAndDeparturesOfTheQueue() {
        commit(new BlockTerms(RuleSet.SECOND), join("e"), join("f"), join("g"), leave("a"));

        commit(new BlockTerms(RuleSet.THIRD));

        assertThat(names(membership.set().members())).containsExactly("a", "b", "c", "d", "e");
        assertThat(names(membership.standbys())).containsExactly("f", "g");
        assertThat(membership.departing()).containsExactly(key("a"));
        assertThat(membership.waiting()).isEmpty();
    }

    @Test
    void aMotionMustFitTheMasternodeThatItNames() {
        commit(join("e"), join("f"));
        carry(Kind.SEAT, "e", leave("b"));

        assertThat(admissible("a")).containsExactly(Kind.UNSEAT);
        assertThat(admissible("b")).containsExactly(Kind.DEPART);
        assertThat(admissible("f")).containsExactly(Kind.SEAT, Kind.ABSENT);
        assertThat(admissible("outsider")).isEmpty();
    }

    @Test
    void thereAreAtMostAHundredSeats() {
        commit(IntStream.rangeClosed(5, 101).mapToObj(i -> join("new-" + i)).toArray(Transaction[]::new));
        IntStream.rangeClosed(5, 100).forEach(i -> carry(Kind.SEAT, "new-" + i));

        assertThat(membership.set().size()).isEqualTo(100);
        assertThat(isAdmissible(Kind.SEAT, "new-101")).isFalse();
    }

    @Test
    void theStoredFormHasSeatsOnlyWhereTheyMatter() {
        Bytes plain = MembershipCodec.write(membership);
        commit(join("e"), join("f"));
        carry(Kind.ABSENT, "f", leave("e"));
        assertThat(MembershipCodec.write(membership)).isEqualTo(plain);

        commit(join("e"));
        carry(Kind.SEAT, "e", leave("b"));
        carry(Kind.UNSEAT, "a");
        assertThat(MembershipCodec.read(MembershipCodec.write(membership))).isEqualTo(membership);
    }

    @Test
    void theCommitmentIsNoCoin() {
        Transaction coinbase = commit().transactions().getFirst();

        assertThat(coinbase.outputs().getLast().scriptPubkey().toUtf8())
                .isEqualTo("masternode/3 " + membership.hash().toHex());
        assertThat(Utxo.createdBy(coinbase)).hasSize(4);
    }

    /** Omitting both motions leaves the same masternodes paid and signing; only the set number differs. */
    @Test
    void aProofThatOmitsMotionsIsRefused() {
        commit(join("e"));
        carry(Kind.SEAT, "e");
        carry(Kind.UNSEAT, "e");
        commit();
        MembershipProof whole = new MembershipProof(GENESIS, (_, _, _) -> true);
        MembershipProof partial = new MembershipProof(GENESIS, (_, _, _) -> true);

        assertThat(blocks.stream().flatMap(block -> whole.take(block).stream())).isEmpty();
        assertThat(whole.members()).isEqualTo(membership);
        assertThat(partial.take(blocks.getFirst())).isEmpty();
        assertThat(partial.take(blocks.getLast()))
                .contains("it commits to another membership than the changes lead to");
    }

    private void carry(Kind kind, String name, Transaction... spends) {
        assertThat(isAdmissible(kind, name)).isTrue();
        commit(new BlockTerms(RuleSet.NEWEST, Optional.of(new Motion(kind, key(name)))), spends);
    }

    private Block commit(Transaction... spends) {
        return commit(new BlockTerms(RuleSet.NEWEST), spends);
    }

    private Block commit(BlockTerms terms, Transaction... spends) {
        Block block = BlockBuilder.next(GENESIS, head, membership, terms, List.of(spends), 0);
        List<CommitSignature> signatures =
                membership.set().keys().stream().map(key -> new CommitSignature(key, UNCHECKED)).toList();
        head = head.after(block, List.of());
        blocks.add(
                new CertifiedBlock(
                        block,
                        new CommitCertificate(block.height(), 0, block.hash(), head.utxo().digest(), signatures)));
        membership = membership.after(block, NETWORK, GENESIS.admission());
        return block;
    }

    private List<Kind> admissible(String name) {
        return Stream.of(Kind.values()).filter(kind -> isAdmissible(kind, name)).toList();
    }

    private boolean isAdmissible(Kind kind, String name) {
        return new Motion(kind, key(name)).isAdmissible(membership, RuleSet.NEWEST, GENESIS.admission());
    }

    private Transaction join(String name) {
        return join(member(name), coin());
    }

    private static Transaction join(Member member, OutPoint coin) {
        return transaction(coin, new MembershipRecord.Join(member, address(member.name()), UNCHECKED).toScript());
    }

    private Transaction leave(String name) {
        return transaction(coin(), new MembershipRecord.Leave(key(name), UNCHECKED).toScript());
    }

    private static Transaction transaction(OutPoint coin, Bytes script) {
        return new Transaction(1, List.of(new TxInput(coin, Bytes.EMPTY, 0)), List.of(new TxOutput(0, script)), 0, 0);
    }

    private OutPoint coin() {
        return new OutPoint(Hash.ZERO, coins++);
    }

    private static List<String> names(List<Member> members) {
        return members.stream().map(Member::name).sorted().toList();
    }

    private static Member member(String name) {
        return new Member(key(name), MasternodeTier.FREE, address(name).toString(), name);
    }

    private static PublicKey key(String name) {
        return TestKeys.signer(name).publicKey();
    }

    private static Address address(String name) {
        return Address.of(key(name), NETWORK);
    }
}
