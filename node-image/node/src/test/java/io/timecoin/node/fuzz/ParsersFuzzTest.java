package io.timecoin.node.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import com.sun.management.ThreadMXBean;
import io.timecoin.api.JoinLine;
import io.timecoin.api.WalletCalls;
import io.timecoin.api.text.YamlText;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.app.config.ListenAddress;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.certificate.recovery.RecoverySignature;
import io.timecoin.node.certificate.recovery.SignedStatement;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.finality.api.RepairedStore;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipCodec;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.node.recovery.PendingRewind;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.recovery.RewindWitnesses;
import io.timecoin.node.settings.RecoveryList;
import io.timecoin.node.status.JoinString;
import io.timecoin.node.status.StatusCodec;
import io.timecoin.node.store.codec.CertificatePage;
import io.timecoin.node.store.codec.JournalCodec;
import io.timecoin.node.text.TextDecoder;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.PassOn;
import io.timecoin.node.wire.codec.MessageCodec;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The project's own parsers of text and of binary images either accept an input or refuse it with their documented
 * exception, and allocate in proportion to its length whatever lengths it states.
 */
@Tag("fuzz")
@Tag("slow")
class ParsersFuzzTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long FIXED_BYTES = 4L << 20;

    /** Includes garbage. */
    private static final long BYTES_PER_INPUT_BYTE = 1_000;

    private static final int SEEDED_INPUTS = 300;
    private static final String HEX = "ab".repeat(Hash.LENGTH);
    private static final MessageCodec CODEC = new MessageCodec();

    /**
     * @param example an input from which seeded ones are derived
     */
    record Parser(String name, Consumer<Bytes> parse, Bytes example) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final List<Parser> PARSERS =
            List.of(
                    binary("block", Bincode::decodeBlock),
                    binary("header", Bincode::decodeHeader),
                    binary("transaction", Bincode::decodeTransaction),
                    binary("output", Bincode::decodeUtxo),
                    binary("finality certificate", FinalityCertificate::fromBytes),
                    binary("page of certificates", CertificatePage::decode),
                    binary("journal", JournalCodec::decode),
                    binary("consensus record", ConsensusRecord::fromBytes),
                    binary("evidence", Evidence::fromBytes),
                    binary("membership", MembershipCodec::read),
                    binary("statement", SignedStatement::fromBytes),
                    binary("recovery record", RecoveryRecord::fromBytes),
                    binary("recovery signature", RecoverySignature::fromBytes),
                    binary("recovery state", RecoveryState::fromBytes),
                    binary("pending rewind", PendingRewind::fromBytes),
                    binary("rewind witnesses", RewindWitnesses::fromBytes),
                    binary("repaired store", image -> RepairedStore.fromBytes(image, true)),
                    binary("spend proof", SpendProof::parse),
                    binary("outpoint image", Bincode::decodeOutPoint),
                    binary("UTXO accumulator", UtxoAccumulator::fromBytes),
                    binary("text file", content -> TextDecoder.decode(content.toArray())),
                    text("YAML", yaml -> YamlText.read(yaml, YamlText.Values.TYPES), "a: &x [1, off]\nb:\n  c: *x\n"),
                    text("status", StatusCodec::parse, "{\"chain\": {\"height\": 1}, \"peers\": []}"),
                    text("join line", JoinLine::parse, JoinString.PREFIX + HEX + "/" + HEX + "/" + HEX + HEX),
                    text("list of recoveries", RecoveryList::parse, RecoveryList.render(List.of("7-" + HEX))),
                    text("cursor", WalletCalls.Cursor::parse, "12:3"),
                    new Parser(
                            "message",
                            line -> CODEC.parse(line.toArray()),
                            Bytes.wrap(CODEC.encode(new PassOn(List.of(PublicKey.fromHex(HEX))), Encoding.CBOR))),
                    new Parser(
                            "record of a masternode",
                            script -> MembershipRecord.parse(script, NetworkType.TESTNET),
                            Bytes.utf8("masternode/1 leave " + HEX + " " + HEX + HEX)),
                    text("address", Address::parse, "TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b"),
                    text("outpoint", OutPoint::parse, HEX + ":1"),
                    text("peer address", PeerAddress::parse, "[::1]:24100"),
                    text("listen address", ListenAddress::parse, "127.0.0.1:24100"),
                    text("recovery ID", RecoveryId::parse, "7-" + HEX),
                    text("private key", PrivateKeyText::parse, PrivateKeyText.format(Bytes.fromHex(HEX))),
                    text("genesis", Genesis::parse, genesis().toJson()));

    /** Zeros are a valid image of most types, or the start of one: empty lists, and absent options. */
    private static Parser binary(String name, Consumer<Bytes> parse) {
        return new Parser(name, parse, Bytes.of(new byte[400]));
    }

    private static Parser text(String name, Consumer<String> parse, String example) {
        return new Parser(name, input -> parse.accept(input.toUtf8()), Bytes.utf8(example));
    }

    private static Genesis genesis() {
        PublicKey key = new Ed25519().signer(Bytes.fromHex(HEX)).publicKey();
        Member member = new Member(key, MasternodeTier.FREE, Address.of(key, NetworkType.TESTNET).toString(), "free-0");
        return new Genesis("fuzz", NetworkType.TESTNET, 2, 1_764_547_200, List.of(member), List.of());
    }

    /** The input replaces a part of the parser's example, or all of it. */
    @FuzzTest(maxDuration = "30m")
    void anyInputIsParsedOrRefusedWithinItsHeap(FuzzedDataProvider data) {
        Parser parser = data.pickValue(PARSERS);
        Bytes example = parser.example();
        int from = data.consumeInt(0, example.length());
        int to = data.consumeInt(from, example.length());
        check(parser, splice(example, from, to, data.consumeRemainingAsBytes()));
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("PARSERS")
    void seededChangesOfAnExampleAreParsedOrRefusedWithinTheirHeap(Parser parser) {
        Random random = new Random(1);
        for (int i = 0; i < SEEDED_INPUTS; i++) {
            Bytes input = parser.example();
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                byte[] inserted = new byte[random.nextInt(4)];
                random.nextBytes(inserted);
                int from = random.nextInt(input.length() + 1);
                int to = random.nextInt(8) == 0 ? input.length() : Math.min(input.length(), from + inserted.length);
                input = splice(input, from, to, inserted);
            }
            check(parser, input);
        }
    }

    private static Bytes splice(Bytes input, int from, int to, byte[] inserted) {
        return Bytes.join(List.of(input.slice(0, from), Bytes.of(inserted), input.slice(to, input.length())));
    }

    private static void check(Parser parser, Bytes input) {
        // The first run may load classes.
        parse(parser, input);
        long before = THREADS.getCurrentThreadAllocatedBytes();
        parse(parser, input);
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
                .as("bytes allocated for the %s %s", parser, input)
                .isLessThan(FIXED_BYTES + BYTES_PER_INPUT_BYTE * input.length());
    }

    private static void parse(Parser parser, Bytes input) {
        try {
            parser.parse().accept(input);
        } catch (IllegalArgumentException refused) {
            assertThat(refused.getMessage()).as("the reason for refusing the %s %s", parser, input).isNotBlank();
        }
    }
}
