package io.timecoin.node.chain;

import io.timecoin.node.chain.BlockVerdict.Invalid;
import io.timecoin.node.chain.BlockVerdict.Valid;
import io.timecoin.node.chain.BlockVerdict.Violation;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.Motion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Validates a block against the preceding chain and nothing else. The node checks the finality certificates of its
 * transactions separately, because a certificate may arrive after the block.
 *
 * @param rules the transaction rules in force after the tip
 */
public record BlockRules(Genesis genesis, TransactionRules rules) {
    /** Maximum serialized block size in bytes (finality.md). Reference chains allow half of it. */
    public static final int MAX_BLOCK_BYTES = 4_000_000;

    /**
     * Validates a block as the successor of the tip.
     *
     * @param members the membership at the block's height
     * @param unspent the UTXO set after the tip
     */
    public BlockVerdict check(
            ChainState state, Membership members, Block block, UtxoSource unspent, KnownPayments known) {
        return begin(state, members, block, unspent, known).advance(Integer.MAX_VALUE).orElseThrow();
    }

    /** A validation in progress. Not thread-safe. */
    @FunctionalInterface
    public interface Check {
        /**
         * Validates further transactions, and returns the verdict once there is one. Do not call it after that.
         *
         * @param limit the number of inputs and outputs after which no further transaction is started; positive
         */
        Optional<BlockVerdict> advance(int limit);
    }

    /** Like {@link #check}, for a caller that validates in slices. The UTXO set must not change until the verdict. */
    public Check begin(ChainState state, Membership members, Block block, UtxoSource unspent, KnownPayments known) {
        Optional<BlockTerms> stated = BlockTerms.of(block).filter(terms -> mayFollow(terms.rules()));
        if (stated.isEmpty()) {
            return refused(
                    new Invalid(
                            Violation.WRONG_VERSION,
                            "the version of the header must be %d or the next that this node knows, not %d"
                                    .formatted(rules.inForce().number(), block.header().version())));
        }
        BlockTerms terms = stated.get();
        Optional<Invalid> fault =
                header(state, block.header())
                        .or(() -> size(block))
                        .or(() -> coinbase(block))
                        .or(() -> activation(terms))
                        .or(() -> terms.motion().flatMap(motion -> motion(motion, terms.rules(), members)))
                        .or(() -> terms.rewind().flatMap(set -> rewind(set, terms, block, members)));
        if (fault.isPresent()) {
            return refused(fault.get());
        }
        BlockSpends spends = new BlockSpends(rules.under(terms.rules()), block, unspent, state.utxo(), known);
        return limit -> {
            Optional<Invalid> invalid = spends.advance(limit);
            if (invalid.isPresent()) {
                return Optional.of(invalid.get());
            }
            return spends.isComplete() ? Optional.of(content(state, members, terms, block, spends)) : Optional.empty();
        };
    }

    private static Check refused(Invalid invalid) {
        return _ -> Optional.of(invalid);
    }

    private boolean mayFollow(RuleSet stated) {
        return stated == rules.inForce() || rules.inForce().next().equals(Optional.of(stated));
    }

    /** The locks of the earlier rule sets must end in the block that activates claims. */
    private Optional<Invalid> activation(BlockTerms terms) {
        return terms.rules().hasClaims() && !rules.inForce().hasClaims() && !terms.settles()
                ? invalid(Violation.WRONG_MOTION, "the block that activates rule set 4 must have the motion \"settle\"")
                : Optional.empty();
    }

    private Optional<Invalid> motion(Motion motion, RuleSet stated, Membership membership) {
        // The block that activates rule set 3 empties the queue, and does nothing else to the
        // membership.
        boolean activatesSeats = stated.hasSeats() && !rules.inForce().hasSeats();
        return !activatesSeats && motion.isAdmissible(membership, stated, genesis.admission())
                ? Optional.empty()
                : invalid(
                        Violation.WRONG_MOTION,
                        "the motion \"%s %s\" is not admissible in set %d, which has %d voters"
                                .formatted(
                                        motion.kind().wireName(),
                                        motion.key(),
                                        membership.number(),
                                        membership.set().size()));
    }

    /** No certificate of the dropped branch may decide what a rewind block holds, so it holds nothing. */
    private Optional<Invalid> rewind(long set, BlockTerms terms, Block block, Membership membership) {
        return set > membership.number()
                        && block.transactions().size() == 1
                        && terms.motion().isEmpty()
                        && !terms.settles()
                        && terms.rules() == rules.inForce()
                ? Optional.empty()
                : invalid(
                        Violation.WRONG_COINBASE,
                        "a rewind block must begin a voter set above %d, and have no payment, motion or new rule set"
                                .formatted(membership.number()));
    }

    private BlockVerdict content(
            ChainState state, Membership members, BlockTerms terms, Block block, BlockSpends spends) {
        // The payments affect the coinbase and the rewards only through their fees.
        Block expected =
                BlockBuilder.next(
                        genesis, state, members, kindOf(state, block.header()), terms, List.of(), spends.fees());
        Optional<Invalid> fault = faultOfContent(expected, spends.merkleRoot(), block);
        if (fault.isPresent()) {
            return fault.get();
        }
        List<UtxoChange> rewards = TransactionEffects.of(block.transactions().getFirst(), List.of());
        List<UtxoChange> changes = new ArrayList<>(rewards);
        changes.addAll(spends.changes());
        return new Valid(ChainState.at(block, spends.accumulator().apply(rewards)), changes);
    }

    /**
     * Checks a block's body against a trusted header, whose Merkle root commits to all of it. Returns the error, or
     * empty if the body matches.
     */
    public static Optional<String> faultOfBody(Block block) {
        if (RuleSet.of(block.header()).isEmpty()) {
            return Optional.of("its rule set %d needs a later release".formatted(block.header().version()));
        }
        // Repeating the last transactions of a list can leave its Merkle root unchanged.
        long different = block.transactions().stream().map(Transaction::txid).distinct().count();
        if (different < block.transactions().size()) {
            return Optional.of("it carries a transaction twice");
        }
        if (!Merkle.rootOf(block.transactions()).equals(block.header().merkleRoot())) {
            return Optional.of("its transactions do not match its Merkle root");
        }
        List<TxOutput> paid =
                block.transactions().stream().limit(1).flatMap(first -> first.outputs().stream()).toList();
        Optional<Hash> membership = BlockTerms.membershipOf(block);
        return BlockTerms.of(block)
                        .filter(terms -> terms.rules().hasSeats() == membership.isPresent())
                        .filter(terms -> terms.coinbaseOutputs(block.masternodeRewards(), membership).equals(paid))
                        .isPresent()
                ? Optional.empty()
                : Optional.of("its list of rewards does not match its coinbase");
    }

    private Optional<Invalid> header(ChainState state, BlockHeader header) {
        long height = state.height() + 1;
        return firstDifference(
                new Part(Violation.WRONG_HEIGHT, "height", height, header.height()),
                new Part(Violation.WRONG_PREVIOUS_HASH, "previous hash", state.hash(), header.previousHash()),
                new Part(
                        Violation.WRONG_TIMESTAMP,
                        "timestamp, which is the slot's time" + (allowsExtra(state) ? " or 5 s after the last," : ","),
                        genesis.schedule().timestampAfter(state.time(), kindOf(state, header)).getEpochSecond(),
                        header.timestamp()));
    }

    /** Every timestamp but the one that an extra block may have is taken for that of a scheduled block. */
    private BlockKind kindOf(ChainState state, BlockHeader header) {
        return allowsExtra(state) && header.timestamp() == state.time().plus(Schedule.EXTRA_BLOCK_GAP).getEpochSecond()
                ? BlockKind.EXTRA
                : BlockKind.SCHEDULED;
    }

    private boolean allowsExtra(ChainState state) {
        return rules.inForce().allowsExtraBlocks() && genesis.schedule().extraAfter(state.time()).isPresent();
    }

    private static Optional<Invalid> size(Block block) {
        long bytes = Bincode.size(block);
        return bytes <= MAX_BLOCK_BYTES
                ? Optional.empty()
                : invalid(Violation.TOO_LARGE, "the block has " + bytes + " bytes; the limit is " + MAX_BLOCK_BYTES);
    }

    private static Optional<Invalid> coinbase(Block block) {
        return block.transactions().isEmpty()
                ? invalid(Violation.NO_COINBASE, "the block has no coinbase")
                : Optional.empty();
    }

    private static Optional<Invalid> faultOfContent(Block expected, Hash merkleRoot, Block block) {
        return firstDifference(
                        new Part(
                                Violation.WRONG_BLOCK_REWARD,
                                "reward of the block",
                                expected.header().blockReward(),
                                block.header().blockReward()))
                .or(() -> coinbase(expected.transactions().getFirst(), block.transactions().getFirst()))
                .or(() ->
                        firstDifference(
                                new Part(
                                        Violation.WRONG_MERKLE_ROOT,
                                        "merkle root",
                                        merkleRoot,
                                        block.header().merkleRoot())))
                .or(() -> rewards(expected, block));
    }

    private static Optional<Invalid> coinbase(Transaction expected, Transaction found) {
        return found.equals(expected)
                ? Optional.empty()
                : invalid(
                        Violation.WRONG_COINBASE,
                        "the id of the coinbase must be %s, not %s".formatted(expected.txid(), found.txid()));
    }

    private static Optional<Invalid> rewards(Block expected, Block block) {
        return block.masternodeRewards().equals(expected.masternodeRewards())
                ? Optional.empty()
                : invalid(Violation.WRONG_REWARDS, "the list of rewards does not match the coinbase");
    }

    /** A block field whose value the rules fully determine. */
    private record Part(Violation code, String name, Object expected, Object found) {
        boolean differs() {
            return !found.equals(expected);
        }

        Invalid fault() {
            return new Invalid(code, "the " + name + " must be " + expected + ", not " + found);
        }
    }

    private static Optional<Invalid> firstDifference(Part... parts) {
        return Stream.of(parts).filter(Part::differs).findFirst().map(Part::fault);
    }

    private static Optional<Invalid> invalid(Violation code, String sentence) {
        return Optional.of(new Invalid(code, sentence));
    }
}
