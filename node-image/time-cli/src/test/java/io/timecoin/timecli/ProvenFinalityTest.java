package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.MerklePath;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.node.masternode.Motion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A network of three masternodes that a fourth joined in block 1, and a transaction that the four made final. */
class ProvenFinalityTest {
    private static final Ed25519 KEYS = new Ed25519();
    private static final List<Signer> SIGNERS =
            IntStream.rangeClosed(1, 4).mapToObj(ProvenFinalityTest::signer).toList();
    private static final Genesis GENESIS =
            new Genesis(
                    "test",
                    NetworkType.TESTNET,
                    2,
                    1_764_547_200,
                    AdmissionRule.FREE,
                    RuleSet.FIRST,
                    SIGNERS.stream().limit(3).map(ProvenFinalityTest::member).toList(),
                    List.of());
    private static final Hash TXID = Sha256.hash(Bytes.utf8("a payment"));

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final Path folder;
    private final StubNode node = new StubNode();

    ProvenFinalityTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("cookie"), StubNode.SECRET + "\n");
        Files.writeString(folder.resolve("genesis.json"), GENESIS.toJson());
        node.answer("getmembershipchanges", "[1]");
        Block joined =
                BlockBuilder.next(
                        GENESIS,
                        ChainState.genesis(GENESIS),
                        Membership.genesis(GENESIS.memberSet()),
                        new BlockTerms(RuleSet.FIRST),
                        List.of(joining(SIGNERS.getLast())),
                        0);
        show(joined, SIGNERS.subList(0, 3));
        MemberSet four = new MemberSet(SIGNERS.stream().map(ProvenFinalityTest::member).toList());
        show(BlockBuilder.next(GENESIS, after(joined), four), SIGNERS);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aCertificateIsProvenByMasternodesThatHaveJoined() {
        certify(SIGNERS.subList(1, 4));

        assertThat(run()).isZero();

        assertThat(text()).contains("final: certificate 3/4 is valid for genesis");
    }

    @Test
    void whoIsNotInTheSetApprovesNothing() {
        certify(List.of(SIGNERS.get(0), SIGNERS.get(1), signer(5)));

        assertThat(run()).isEqualTo(1);

        assertThat(text()).contains("is not a voter of set 1");
    }

    @Test
    void blocksThatNoQuorumHasSignedProveNobody() {
        certify(SIGNERS);
        Block forged =
                BlockBuilder.next(
                        GENESIS,
                        ChainState.genesis(GENESIS),
                        Membership.genesis(GENESIS.memberSet()),
                        new BlockTerms(RuleSet.FIRST),
                        List.of(joining(signer(5))),
                        0);
        show(forged, SIGNERS.subList(0, 1));

        assertThat(run()).isEqualTo(1);

        assertThat(text()).contains("cannot verify the masternode set: block 1:");
    }

    @Test
    void changesThatAreLeftOutAreNoticedByWhoIsPaid() {
        certify(SIGNERS);
        Block quiet = BlockBuilder.next(GENESIS, ChainState.genesis(GENESIS), GENESIS.memberSet());
        MemberSet four = new MemberSet(SIGNERS.stream().map(ProvenFinalityTest::member).toList());
        Block late =
                BlockBuilder.next(
                        GENESIS,
                        after(quiet),
                        Membership.genesis(four),
                        new BlockTerms(RuleSet.FIRST),
                        List.of(joining(signer(5))),
                        0);
        node.answer("getmembershipchanges", "[2]");
        show(late, SIGNERS);

        assertThat(run()).isEqualTo(1);

        assertThat(text()).contains("masternode set: block 2:");
    }

    @ParameterizedTest
    @EnumSource(names = {"THIRD", "FOURTH"})
    void aSeatIsProvenByItsMotionUnlessAnEarlierChangeIsLeftOut(RuleSet rules) {
        certify(SIGNERS.subList(1, 4));
        Membership first = Membership.genesis(GENESIS.memberSet());
        Block registered =
                BlockBuilder.next(
                        GENESIS,
                        ChainState.genesis(GENESIS),
                        first,
                        new BlockTerms(rules),
                        List.of(joining(SIGNERS.getLast())),
                        0);
        Motion seat = new Motion(Motion.Kind.SEAT, SIGNERS.getLast().publicKey());
        Block seated =
                BlockBuilder.next(
                        GENESIS,
                        after(registered),
                        first.after(registered, GENESIS.type(), GENESIS.admission()),
                        new BlockTerms(rules, Optional.of(seat)),
                        List.of(),
                        0);
        show(registered, SIGNERS.subList(0, 3));
        show(seated, SIGNERS.subList(0, 3));

        node.answer("getmembershipchanges", "[1, 2]");
        assertThat(run()).isZero();
        node.answer("getmembershipchanges", "[2]");
        assertThat(run()).isEqualTo(1);
        assertThat(text()).contains("final: certificate 3/4 is valid", "masternode set: block 2:");
    }

    @Test
    void aKeptCertificateProvesNothingAfterARewindUnlessTheChainHasItsPayment() throws IOException {
        String file = Files.writeString(folder.resolve("certificate"), certify(SIGNERS).toBytes().toHex()).toString();
        node.status("{\"seats\":{\"set\":1}}");
        assertThat(run("--certificate", file)).isZero();

        node.status("{\"seats\":{\"set\":1798972800000,\"firstSet\":1798972800000}}");
        node.refuse("gettransaction", StubNode.NOT_FOUND);
        assertThat(run("--certificate", file)).isEqualTo(1);
        assertThat(text()).contains("not proven: the chain was rewound after voter set 1");

        node.answer(
                "gettransaction",
                "{\"state\":\"confirmed\",\"hex\":\"%s\"}".formatted(Bincode.encode(joining(signer(5))).toHex()));
        assertThat(run("--certificate", file)).isZero();
    }

    @Test
    void aCertificateIsProvenByTheSetThatASettleHasBegun() {
        settle(List.of());
        certify(SIGNERS.subList(0, 3));

        assertThat(run()).as(text()).isZero();
        assertThat(text()).contains("final: certificate 3/3 is valid for genesis");
    }

    @Test
    void aPaymentWithoutACertificateIsProvenByItsClosingBlock() {
        Transaction payment = joining(signer(5));
        Block closing = settle(List.of(payment));
        node.answer("gettransaction", "{\"blockheight\":1}");

        assertThat(run(payment.txid())).as(text()).isZero();
        assertThat(text()).contains("final: certificate 3/3 of its block 1 is valid for genesis");

        assertThat(run()).isEqualTo(1);
        assertThat(text()).contains("not proven: block 1 does not hold the transaction");

        show(closing, SIGNERS.subList(0, 1));
        assertThat(run(payment.txid())).isEqualTo(1);
        assertThat(text()).contains("cannot verify the masternode set: block 1:");

        node.answer("gettransaction", "{\"state\":\"pending\"}");
        assertThat(run(payment.txid())).isEqualTo(3);
    }

    @Test
    void aKeptCertificateOfAClosedSetProvesNothingUnlessTheChainMayHaveItsPayment() throws IOException {
        String file = Files.writeString(folder.resolve("certificate"), certify(SIGNERS).toBytes().toHex()).toString();
        node.status("{\"seats\":{\"set\":2},\"rules\":{\"inForce\":4}}");
        node.refuse("gettransaction", StubNode.NOT_FOUND);

        assertThat(run("--certificate", file)).isEqualTo(1);
        assertThat(text()).contains("not proven: voter set 1 signed it and has ended");

        node.answer("getblockchaininfo", "{\"pruned\":true}");
        assertThat(run("--certificate", file)).isZero();
    }

    @Test
    void onAClosedChainACertificateOfAnySetIsCheckedWithoutANode() throws IOException {
        Genesis closed =
                new Genesis(
                        "test",
                        NetworkType.TESTNET,
                        2,
                        1_764_547_200,
                        AdmissionRule.CLOSED,
                        RuleSet.NEWEST,
                        GENESIS.members(),
                        List.of());
        Files.writeString(folder.resolve("genesis.json"), closed.toJson());
        Path file = folder.resolve("certificate");
        node.close();

        Files.writeString(file, certify(closed, SIGNERS.subList(0, 3)).toBytes().toHex());
        assertThat(run("--certificate", file.toString())).as(text()).isZero();

        Files.writeString(file, certify(closed, List.of(signer(5), signer(6), signer(7))).toBytes().toHex());
        assertThat(run("--certificate", file.toString())).as("other voters need the chain's blocks").isEqualTo(3);
    }

    /** Replaces the first block by one that closes the set of the genesis. */
    private Block settle(List<Transaction> payments) {
        Block closing =
                BlockBuilder.next(
                        GENESIS,
                        ChainState.genesis(GENESIS),
                        Membership.genesis(GENESIS.memberSet()),
                        BlockTerms.settling(RuleSet.FOURTH),
                        payments,
                        0);
        show(closing, SIGNERS.subList(0, 3));
        return closing;
    }

    private int run(String... options) {
        return run(TXID, options);
    }

    private int run(Hash txid, String... options) {
        CliContext context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(stream(), stream(), false));
        return TimeCli.run(
                context,
                Stream.concat(
                                Stream.of(
                                        "finality",
                                        txid.toHex(),
                                        "--genesis",
                                        folder.resolve("genesis.json").toString(),
                                        "--rpc-url",
                                        node.url(),
                                        "--rpc-cookie",
                                        folder.resolve("cookie").toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private PrintStream stream() {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }

    private String text() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Certifies the payment in set 1, with approvals that cover only this payment. */
    private FinalityCertificate certify(List<Signer> approvers) {
        return certify(GENESIS, approvers);
    }

    private FinalityCertificate certify(Genesis chain, List<Signer> approvers) {
        Hash root = Sha256.hash(Bytes.of((byte) 0), TXID.bytes());
        Bytes message =
                Sha256.hash(Bytes.utf8("TIME approval/1\n"), chain.hash().bytes(), LittleEndian.u64(1), root.bytes())
                        .bytes();
        FinalityCertificate certificate =
                new FinalityCertificate(
                        TXID,
                        1,
                        approvers.stream()
                                .map(signer ->
                                        new Approval(
                                                signer.publicKey(), signer.sign(message), new MerklePath(List.of())))
                                .toList());
        node.answer("getfinalityproof", "{\"certificate\":\"%s\"}".formatted(certificate.toBytes()));
        return certificate;
    }

    private void show(Block block, List<Signer> signers) {
        Bytes message =
                SignedBytes.vote(
                        GENESIS.hash(), block.height(), 0, VoteStep.PRECOMMIT, Optional.of(block.hash()), Hash.ZERO);
        String signatures =
                signers.stream()
                        .map(signer ->
                                "{\"voter\":\"%s\",\"signature\":\"%s\"}"
                                        .formatted(signer.publicKey().toHex(), signer.sign(message).bytes().toHex()))
                        .collect(Collectors.joining(",", "[", "]"));
        String call = "[" + block.height() + "]";
        node.answer("getrawblock" + call, "\"" + Bincode.encode(block).toHex() + "\"");
        node.answer(
                "getblockproof" + call,
                "{\"height\":%d,\"round\":0,\"block\":\"%s\",\"utxo\":\"%s\",\"signatures\":%s}"
                        .formatted(block.height(), block.hash().toHex(), Hash.ZERO.toHex(), signatures));
    }

    private static ChainState after(Block block) {
        return ChainState.genesis(GENESIS).after(block, List.of());
    }

    private static Transaction joining(Signer masternode) {
        OutPoint coin = new OutPoint(Hash.ZERO, 0);
        Address owner = Address.of(masternode.publicKey(), NetworkType.TESTNET);
        MembershipRecord record = MembershipRecord.join(member(masternode), owner, GENESIS.hash(), coin, masternode);
        return new Transaction(
                1,
                List.of(new TxInput(coin, Bytes.EMPTY, 0)),
                List.of(new TxOutput(1_000_000, record.toScript())),
                0,
                0);
    }

    private static Member member(Signer signer) {
        String address = Address.of(signer.publicKey(), NetworkType.TESTNET).toString();
        return new Member(signer.publicKey(), MasternodeTier.FREE, address, "free");
    }

    private static Signer signer(int seed) {
        byte[] bytes = new byte[Ed25519.SEED_LENGTH];
        bytes[0] = (byte) seed;
        return KEYS.signer(Bytes.of(bytes));
    }
}
