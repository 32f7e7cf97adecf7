package io.timecoin.node.evidence;

import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence.ApprovedSpend;
import io.timecoin.node.evidence.Evidence.SignedBlock;
import io.timecoin.node.evidence.Evidence.TwoApprovals;
import io.timecoin.node.evidence.Evidence.TwoProposals;
import io.timecoin.node.evidence.Evidence.TwoVotes;
import java.util.Optional;
import java.util.OptionalInt;

/** Encodes and decodes stored {@link Evidence}: its kind, the signer, and the two signed messages. */
final class EvidenceCodec {
    private EvidenceCodec() {}

    static Bytes write(Evidence evidence) {
        BincodeWriter out = new BincodeWriter();
        out.text(evidence.kind().name()).raw(evidence.signer().bytes());
        switch (evidence) {
            case TwoVotes(Vote first, Vote second) -> {
                out.u64(first.height()).u32(first.round()).text(first.phase().name());
                write(out, first);
                write(out, second);
            }
            case TwoProposals(_, long height, int round, var first, var second) -> {
                out.u64(height).u32(round);
                write(out, first);
                write(out, second);
            }
            case TwoApprovals(_, var output, var first, var second) -> {
                out.outPoint(output);
                write(out, first);
                write(out, second);
            }
        }
        return out.toBytes();
    }

    static Evidence read(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        Evidence.Kind kind = name(in, Evidence.Kind.class);
        PublicKey signer = in.publicKey();
        Evidence evidence =
                switch (kind) {
                    case VOTES -> votes(in, signer);
                    case PROPOSALS -> new TwoProposals(signer, in.u64(), in.u32(), block(in), block(in));
                    case APPROVALS -> new TwoApprovals(signer, in.outPoint(), spend(in), spend(in));
                };
        in.end();
        return evidence;
    }

    private static void write(BincodeWriter out, Vote vote) {
        out.raw(vote.block().orElse(Hash.ZERO).bytes());
        out.raw(vote.utxo().bytes()).raw(vote.signature().bytes());
    }

    private static TwoVotes votes(BincodeReader in, PublicKey signer) {
        long height = in.u64();
        int round = in.u32();
        VoteStep phase = name(in, VoteStep.class);
        return new TwoVotes(vote(in, height, round, phase, signer), vote(in, height, round, phase, signer));
    }

    private static <E extends Enum<E>> E name(BincodeReader in, Class<E> type) {
        String name = in.text();
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw in.malformed(name + " is not a valid " + type.getSimpleName());
        }
    }

    private static Vote vote(BincodeReader in, long height, int round, VoteStep phase, PublicKey signer) {
        Optional<Hash> block = Optional.of(in.hash()).filter(hash -> !hash.equals(Hash.ZERO));
        return new Vote(height, round, phase, block, in.hash(), signer, in.signature());
    }

    private static void write(BincodeWriter out, SignedBlock block) {
        out.raw(block.block().bytes()).raw(block.content().bytes());
        out.bool(block.validRound().isPresent()).u32(block.validRound().orElse(0));
        out.raw(block.signature().bytes());
    }

    private static SignedBlock block(BincodeReader in) {
        Hash block = in.hash();
        Hash content = in.hash();
        boolean valid = in.bool();
        int round = in.u32();
        return new SignedBlock(block, content, valid ? OptionalInt.of(round) : OptionalInt.empty(), in.signature());
    }

    private static void write(BincodeWriter out, ApprovedSpend spend) {
        out.bytes(Bincode.encode(spend.transaction())).bytes(spend.approval().toBytes());
    }

    private static ApprovedSpend spend(BincodeReader in) {
        return new ApprovedSpend(Bincode.decodeTransaction(in.bytes()), FinalityCertificate.fromBytes(in.bytes()));
    }
}
