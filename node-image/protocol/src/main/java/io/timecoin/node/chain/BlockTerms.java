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
 * The rule set, and the optional motion, rewind or settlement, that a leader chooses for its block (membership.md, Rule
 * sets).
 *
 * @param rules the rule set of this block and later ones
 * @param rewind in a rewind block, the number of the voter set that it begins (rewind.md, How a rewind works)
 * @param settles whether the block ends the voter set and keeps its voters, which frees all frozen coins
 */
public record BlockTerms(RuleSet rules, Optional<Motion> motion, Optional<Long> rewind, boolean settles) {
    private static final String REWIND = "rewind/1 ";
    private static final Pattern REWIND_FORM = Pattern.compile(REWIND + "(?<set>[1-9][0-9]{0,17})");
    private static final String SECOND = "masternode/2";
    private static final String THIRD = "masternode/3 ";
    private static final Bytes COMMITMENT = Bytes.utf8(THIRD);
    private static final String KEY = " (?<key>[0-9a-f]{64})";
    private static final Pattern SECOND_FORM = Pattern.compile(SECOND + " (?<kind>absent)" + KEY);
    private static final String MEMBERSHIP = THIRD + "(?<membership>[0-9a-f]{64})";
    private static final String MOTION = " (?<kind>seat|unseat|depart|absent)" + KEY;
    private static final String SETTLE = " settle";
    private static final Pattern THIRD_FORM = Pattern.compile(MEMBERSHIP + "(?:" + MOTION + ")?");
    private static final Pattern FOURTH_FORM = Pattern.compile(MEMBERSHIP + "(?:" + MOTION + "|" + SETTLE + ")?");

    /** Creates terms that do not settle. */
    public BlockTerms(RuleSet rules, Optional<Motion> motion, Optional<Long> rewind) {
        this(rules, motion, rewind, false);
    }

    /** Creates terms without a rewind. */
    public BlockTerms(RuleSet rules, Optional<Motion> motion) {
        this(rules, motion, Optional.empty());
    }

    /** Creates terms without a motion or a rewind. */
    public BlockTerms(RuleSet rules) {
        this(rules, Optional.empty());
    }

    /** Returns the terms of a block that settles. The block that activates rule set 4 is one. */
    public static BlockTerms settling(RuleSet rules) {
        return new BlockTerms(rules, Optional.empty(), Optional.empty(), true);
    }

    /** Returns the terms that a block states, or empty if its rule set is unknown. */
    public static Optional<BlockTerms> of(Block block) {
        return RuleSet.of(block.header())
                .map(rules -> {
                    Optional<Matcher> stated = statement(block, rules);
                    boolean settles = stated.filter(script -> script.group().endsWith(SETTLE)).isPresent();
                    return new BlockTerms(rules, stated.flatMap(BlockTerms::motion), rewindOf(block), settles);
                });
    }

    /** Whether these are the terms of a closing block, which ends a voter set and all its locks (finality.md). */
    public boolean closes() {
        return rules.hasClaims() && (settles || motion.filter(one -> one.kind() != Motion.Kind.ABSENT).isPresent());
    }

    /** Whether a block {@linkplain #closes() closes} its voter set. */
    public static boolean closes(Block block) {
        return of(block).filter(terms -> terms.closes()).isPresent();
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
        Pattern form =
                switch (rules) {
                    case FIRST, SECOND -> SECOND_FORM;
                    case THIRD -> THIRD_FORM;
                    case FOURTH, FIFTH -> FOURTH_FORM;
                };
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
     * @param membership the membership hash; present from rule set 3 on
     */
    List<TxOutput> coinbaseOutputs(List<MasternodeReward> rewards, Optional<Hash> membership) {
        Optional<String> moved = motion.map(one -> " " + one.kind().wireName() + " " + one.key().toHex());
        Optional<String> script =
                membership
                        .map(hash -> THIRD + hash.toHex() + moved.orElse(settles ? SETTLE : ""))
                        .or(() -> moved.map(SECOND::concat));
        return Stream.of(
                        rewind.stream().map(set -> new TxOutput(0, Bytes.utf8(REWIND + set))),
                        rewards.stream().map(MasternodeReward::output),
                        script.stream().map(text -> new TxOutput(0, Bytes.utf8(text))))
                .flatMap(Function.identity())
                .toList();
    }
}
