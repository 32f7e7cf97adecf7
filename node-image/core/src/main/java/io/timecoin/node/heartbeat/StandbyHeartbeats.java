package io.timecoin.node.heartbeat;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.masternode.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Tracks the heartbeats of standbys, by which voters seat them or deregister absent ones (membership.md). A standby
 * signs one only while it is synced. It is not attested, so it costs a voter one signature check.
 *
 * <p>Voters hear every standby. Other nodes hear only those that they are connected to. Nothing is stored.
 */
public final class StandbyHeartbeats {
    /** Blocks that a standby at the head may lack: its copy of a block and its heartbeat are both in transit. */
    private static final int LAG_BLOCKS = 2;

    /** The newest heartbeat of one standby, and when it arrived. */
    private record Received(Heartbeat.Signed newest, Instant at) {}

    /** An unbroken run of heartbeats from the head. */
    private record Run(Instant since, Instant last) {}

    private final SignatureVerifier signatures;
    private final Duration longestGap;
    private final Function<PublicKey, Optional<Member>> standbys;
    private final SortedMap<PublicKey, Received> heard = new TreeMap<>();
    private final SortedMap<PublicKey, Run> runs = new TreeMap<>();
    private final SortedSet<PublicKey> relayed = new TreeSet<>();

    /** Creates a tracker for this heartbeat interval; {@code standbys} finds a current standby by its key. */
    public StandbyHeartbeats(
            SignatureVerifier signatures, Duration interval, Function<PublicKey, Optional<Member>> standbys) {
        this.signatures = signatures;
        // One lost heartbeat does not break a run; two do.
        this.longestGap = interval.multipliedBy(5).dividedBy(2);
        this.standbys = standbys;
    }

    /** Handles a heartbeat and returns whether it is its standby's newest. Duplicates cost no signature check. */
    public boolean received(Heartbeat.Signed message, Instant now) {
        Heartbeat heartbeat = message.heartbeat();
        PublicKey author = heartbeat.publicKey();
        Optional<Heartbeat.Signed> newest = Optional.ofNullable(heard.get(author)).map(Received::newest);
        if (!heartbeat.isTimely(now)) {
            return false;
        }
        if (newest.equals(Optional.of(message))) {
            return true;
        }
        boolean valid =
                standbys.apply(author).filter(standby -> standby.name().equals(heartbeat.address())).isPresent()
                        && newest.filter(last ->
                                        Long.compareUnsigned(last.heartbeat().sequence(), heartbeat.sequence()) >= 0)
                                .isEmpty()
                        && signatures.verify(author, heartbeat.signedBytes(), message.signature());
        if (valid) {
            heard.put(author, new Received(message, now));
            relayed.remove(author);
        }
        return valid;
    }

    /**
     * Records the height sent with the standby's newest heartbeat. The height is not signed, so a relay can lie: a low
     * one ends no run, and a high one counts only for the moment at which the heartbeat first arrived.
     *
     * @param head the height of this node
     */
    public void heightReported(PublicKey standby, long height, long head) {
        Received last = heard.get(standby);
        if (last == null) {
            return;
        }
        if (height >= head - LAG_BLOCKS) {
            runs.put(standby, new Run(atHeadSince(standby, last.at()).orElse(last.at()), last.at()));
        }
    }

    /** Returns true once for each heartbeat of the standby, so that it is relayed once. */
    public boolean claimRelay(PublicKey standby) {
        return relayed.add(standby);
    }

    /** Drops the masternodes that were seated or deregistered. */
    public void membersChanged() {
        heard.keySet().removeIf(key -> standbys.apply(key).isEmpty());
        runs.keySet().retainAll(heard.keySet());
        relayed.retainAll(heard.keySet());
    }

    /** When the standby's newest heartbeat arrived; empty if none has since this process started. */
    public Optional<Instant> lastHeard(PublicKey standby) {
        return Optional.ofNullable(heard.get(standby)).map(Received::at);
    }

    /** Since when the standby has been at the head without a break; empty if it is not now. */
    public Optional<Instant> atHeadSince(PublicKey standby, Instant now) {
        return Optional.ofNullable(runs.get(standby))
                .filter(run -> !now.isAfter(run.last().plus(longestGap)))
                .map(Run::since);
    }
}
