package io.timecoin.node.rules;

import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one masternode is in favour of at a height, by what it has seen of the others.
 *
 * @param seen each masternode of the height, this one too
 */
public record Motions(
        RuleSettings settings,
        RuleSet inForce,
        Membership membership,
        AdmissionRule admission,
        List<Seen> seen,
        Instant now) {
    public Motions {
        seen = List.copyOf(seen);
    }

    /**
     * What is known of a masternode.
     *
     * @param agreed the highest number of rules that it agrees to
     * @param silent how long this process has heard no vote of it
     * @param unsigned the slots of the newest blocks that lack its signature; after a halt these pass within minutes
     */
    public record Seen(Member member, int agreed, Duration silent, Duration unsigned) {}

    /** What it would propose: one change at a time. */
    public BlockTerms proposal() {
        return inForce.next()
                .filter(_ -> mayMoveOn())
                .map(BlockTerms::new)
                .orElseGet(() -> new BlockTerms(inForce, absent().findFirst()));
    }

    /** Whether it votes for a valid block with these terms. */
    public boolean supports(BlockTerms terms) {
        return (terms.rules() == inForce || mayMoveOn())
                && terms.absent().map(key -> absent().anyMatch(key::equals)).orElse(true);
    }

    /** Who has not agreed to the next rules; nobody where there are none. */
    public List<Member> awaited() {
        return inForce.next().isEmpty() ? List.of() : lagging().map(Seen::member).toList();
    }

    /** Those who go on must be able to spare some. */
    private boolean mayMoveOn() {
        MemberSet set = membership.set();
        int needed = set.quorum() + (set.size() - set.quorum()) / 2;
        return set.size() - lagging().count() >= needed
                && (now.isAfter(settings.waitsUntil()) || lagging().allMatch(this::isAway));
    }

    private Stream<Seen> lagging() {
        return seen.stream().filter(one -> one.agreed() <= inForce.number());
    }

    private boolean isAway(Seen one) {
        return one.silent().compareTo(settings.awayAfter()) >= 0
                && one.unsigned().compareTo(settings.awayAfter()) >= 0;
    }

    /** Nobody while changes wait: it might be back before its turn. */
    private Stream<PublicKey> absent() {
        if (!inForce.removesAbsent()
                || !membership.set().mayShrink(admission)
                || !membership.waiting().isEmpty()) {
            return Stream.empty();
        }
        return seen.stream()
                .filter(one -> isAway(one) && one.unsigned().compareTo(settings.absentAfter()) >= 0)
                .map(one -> one.member().publicKey());
    }
}
