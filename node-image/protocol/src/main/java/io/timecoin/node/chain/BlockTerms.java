package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Motion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rule set, and the optional motion or rewind, that a leader chooses for its block (rule-sets.md).
 *
 * @param rules the rule set of this block and later ones
 * @param rewind in a rewind block, the number of the voter set that it begins (rewind.md, How a rewind works)
 */
public record BlockTerms(RuleSet rules, Optional<Motion> motion, Optional<Long> rewind) {
    private static final String REWIND = "rewind/1 ";
    private static final Pattern REWIND_FORM = Pattern.compile(REWIND + "(?<set>[1-9][0-9]{0,17})");
    private static final String SECOND = "masternode/2";
    private static final String THIRD = "masternode/3 ";
    private static final Bytes COMMITMENT = Bytes.utf8(THIRD);
    private static final String KEY = " (?<key>[0-9a-f]{64})";
    private static final Pattern SECOND_FORM = Pattern.compile(SECOND + " (?<kind>absent)" + KEY);
    private static final Pattern THIRD_FORM =
            Pattern.compile(THIRD + "(?<membership>[0-9a-f]{64})(?: (?<kind>seat|unseat|depart|absent)" + KEY + ")?");

    /** Creates terms without a rewind. */
    public BlockTerms(RuleSet rules, Optional<Motion> motion) {
        this(rules, motion, Optional.empty());
    }

    /** Creates terms without a motion or a rewind. */
    public BlockTerms(RuleSet rules) {
        this(rules, Optional.empty());
    }

    /** Returns the terms that a block states, or empty if its rule set is unknown. */
    public static Optional<BlockTerms> of(Block block) {
        return RuleSet.of(block.header())
                .map(rules ->
                        new BlockTerms(rules, statement(block, rules).flatMap(BlockTerms::motion), rewindOf(block)));
    }

    /** Returns the number of the voter set that a rewind block begins; empty for any other block. */
    public static Optional<Long> rewindOf(Block block) {
        if (block.height() == 0 || block.transactions().isEmpty()) {
            return Optional.empty();
        }
        List<TxOutput> outputs = block.transactions().getFirst().outputs();
        if (outputs.isEmpty() || outputs.getFirst().value() != 0) {
            return Optional.empty();
        }
        return Optional.of(REWIND_FORM.matcher(outputs.getFirst().scriptPubkey().toUtf8()))
                .filter(Matcher::matches)
                .map(stated -> Long.parseLong(stated.group("set")));
    }

    /** Returns the membership hash that a block commits to, or empty before rule set 3. */
    public static Optional<Hash> membershipOf(Block block) {
        return RuleSet.of(block.header())
                .filter(RuleSet::hasSeats)
                .flatMap(rules -> statement(block, rules))
                .map(stated -> Hash.fromHex(stated.group("membership")));
    }

    private static Optional<Matcher> statement(Block block, RuleSet rules) {
        Pattern form = rules.hasSeats() ? THIRD_FORM : SECOND_FORM;
        return block.transactions().stream()
                .findFirst()
                .map(Transaction::outputs)
                .filter(outputs -> rules.removesAbsent() && !outputs.isEmpty())
                .map(outputs -> form.matcher(outputs.getLast().scriptPubkey().toUtf8()))
                .filter(Matcher::matches);
    }

    private static Optional<Motion> motion(Matcher stated) {
        return Optional.ofNullable(stated.group("kind"))
                .map(kind ->
                        new Motion(
                                Motion.Kind.valueOf(kind.toUpperCase(Locale.ROOT)),
                                PublicKey.fromHex(stated.group("key"))));
    }

    /** Whether an output of a coinbase is its commitment to the membership. */
    static boolean isCommitment(TxOutput output) {
        return output.value() == 0 && output.scriptPubkey().startsWith(COMMITMENT);
    }

    /**
     * Returns the coinbase outputs: a zero-value output with the rewind, if there is one; the rewards; and a zero-value
     * output with the commitment and the motion, if either exists.
     *
     * @param membership the membership hash; present only under rule set 3
     */
    List<TxOutput> coinbaseOutputs(List<MasternodeReward> rewards, Optional<Hash> membership) {
        Optional<String> moved = motion.map(one -> " " + one.kind().wireName() + " " + one.key().toHex());
        Optional<String> script =
                membership.map(hash -> THIRD + hash.toHex() + moved.orElse("")).or(() -> moved.map(SECOND::concat));
        return Stream.of(
                        rewind.stream().map(set -> new TxOutput(0, Bytes.utf8(REWIND + set))),
                        rewards.stream().map(MasternodeReward::output),
                        script.stream().map(text -> new TxOutput(0, Bytes.utf8(text))))
                .flatMap(Function.identity())
                .toList();
    }
}
