package io.timecoin.node.heartbeat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.Attestation;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Tracks the heartbeats of voters and their attestations (protocol.md, Heartbeats; membership.md). Each voter signs a
 * heartbeat every interval, witnesses attest it, and enough attestations verify it. The result is for monitoring only:
 * the voter set follows from blocks alone.
 *
 * <p>A heartbeat or attestation must come from its signer, so each message of a voter costs its peers one signature
 * check, and the messages of other nodes cost none.
 */
public final class Heartbeats {
    /** Voters that may attest one heartbeat: enough for any witness quorum, and a bound in large networks. */
    static final int WITNESSES = 16;

    /** The number of witnesses that verify a heartbeat, unless the quorum is smaller. */
    private static final int REQUIRED_WITNESSES = 3;

    /** The number of further witnesses that step in for silent ones. */
    private static final int SPARE_WITNESSES = 2;

    /** The longest heartbeat interval: three fit into the time for which a heartbeat is valid. */
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(60);

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    private static final int BLOCKS_PER_INTERVAL = 5;

    private final Signer own;
    private final SignatureVerifier signatures;
    private final Duration interval;
    private final SortedMap<PublicKey, HeartbeatRecord> records = new TreeMap<>();

    /** Maps the hash of each voter's newest heartbeat to that voter. */
    private final Map<Hash, PublicKey> authors = new TreeMap<>();

    /** Attestations that arrived before their heartbeat, by witness, because links differ in latency. */
    private final SortedMap<PublicKey, SortedMap<Hash, Attestation>> early = new TreeMap<>();

    private MemberSet members;
    private Optional<Member> ownStandby = Optional.empty();
    private long sequence;

    /** Creates a tracker; {@code own} signs this node's heartbeats while it is a masternode. */
    public Heartbeats(Signer own, SignatureVerifier signatures, Duration blockInterval, MemberSet members) {
        this.own = own;
        this.signatures = signatures;
        this.interval = intervalOf(blockInterval);
        this.members = members;
    }

    /** Five block intervals, between 5 s and a minute, so that a test network detects absent nodes sooner. */
    private static Duration intervalOf(Duration blockInterval) {
        Duration blocks = blockInterval.multipliedBy(BLOCKS_PER_INTERVAL);
        if (blocks.compareTo(MAX_INTERVAL) > 0) {
            return MAX_INTERVAL;
        }
        return blocks.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : blocks;
    }

    /** Time between two heartbeats. */
    public Duration interval() {
        return interval;
    }

    /** Updates the voter set and drops the state of voters that have left. */
    public void membersChanged(MemberSet changed) {
        members = changed;
        records.keySet().removeIf(key -> !changed.contains(key));
        authors.values().removeIf(key -> !changed.contains(key));
        early.keySet().removeIf(key -> !changed.contains(key));
    }

    /**
     * Sets this node's registration while it is a standby. A standby signs heartbeats too. It receives no attestations,
     * so it treats a voter's heartbeat as verified by the signature alone.
     */
    public void setStandby(Optional<Member> registration) {
        ownStandby = registration;
    }

    /**
     * Ends an interval.
     *
     * @return this node's next heartbeat, or empty if it is not a masternode
     */
    public Optional<Heartbeat.Signed> tick(Instant now) {
        members.members().forEach(member -> record(member.publicKey()).tick(now));
        Optional<Heartbeat.Signed> ofVoter = members.find(own.publicKey()).map(member -> beat(member, now));
        ofVoter.map(Heartbeat.Signed::heartbeat).ifPresent(this::store);
        return ofVoter.or(() -> ownStandby.map(member -> beat(member, now)));
    }

    /** The sequence increases across restarts without being stored: it is the time, or the last one plus 1. */
    private Heartbeat.Signed beat(Member member, Instant now) {
        sequence = Math.max(sequence + 1, now.getEpochSecond());
        Heartbeat heartbeat = new Heartbeat(member.name(), sequence, now.getEpochSecond(), own.publicKey());
        return new Heartbeat.Signed(heartbeat, own.sign(heartbeat.signedBytes()));
    }

    /**
     * Handles a heartbeat.
     *
     * @param sender the presumed author: an authenticated peer speaks for its own key, and voters relay the messages of
     *     others
     * @return this node's attestation, if it is a witness of the heartbeat
     */
    public Optional<Attestation.Signed> received(PublicKey sender, Heartbeat.Signed message, Instant now) {
        Heartbeat heartbeat = message.heartbeat();
        boolean valid =
                heartbeat.publicKey().equals(sender)
                        && isNamed(sender, heartbeat.address())
                        && heartbeat.isTimely(now)
                        && record(sender).isFollowedBy(heartbeat)
                        && signatures.verify(sender, heartbeat.signedBytes(), message.signature());
        if (!valid) {
            return Optional.empty();
        }
        store(heartbeat);
        return attest(heartbeat, now);
    }

    /** Whether the heartbeat is the newest of its masternode. */
    public boolean isNewest(Heartbeat heartbeat) {
        return heartbeat.publicKey().equals(authors.get(heartbeat.hash()));
    }

    /** Returns when the newest heartbeat of a voter expires, with or without witnesses, or empty if it has none. */
    public Optional<Instant> expiryOf(PublicKey voter) {
        return members.contains(voter)
                ? record(voter).newest().map(newest -> Instant.ofEpochSecond(newest.timestamp()).plus(Heartbeat.WINDOW))
                : Optional.empty();
    }

    /** Whether the attestation has been counted or is waiting for its heartbeat. */
    public boolean isRecorded(Attestation attestation) {
        PublicKey witness = attestation.publicKey();
        PublicKey author = authors.get(attestation.heartbeat());
        return author == null
                ? early.getOrDefault(witness, new TreeMap<>()).containsKey(attestation.heartbeat())
                : record(author).hasWitness(witness);
    }

    private void store(Heartbeat heartbeat) {
        PublicKey author = heartbeat.publicKey();
        Hash hash = heartbeat.hash();
        HeartbeatRecord record = record(author);
        record.newest().map(Heartbeat::hash).ifPresent(authors::remove);
        record.put(heartbeat);
        authors.put(hash, author);
        early.forEach((witness, waiting) -> {
            if (waiting.remove(hash) != null && isWitness(witness, author, hash)) {
                record.addWitness(witness);
            }
        });
        record.verify(requiredWitnesses());
    }

    private Optional<Attestation.Signed> attest(Heartbeat heartbeat, Instant now) {
        return members.find(own.publicKey())
                .filter(self -> isWitness(self.publicKey(), heartbeat.publicKey(), heartbeat.hash()))
                .map(self -> {
                    Attestation attestation =
                            new Attestation(heartbeat.hash(), self.name(), now.getEpochSecond(), self.publicKey());
                    HeartbeatRecord record = record(heartbeat.publicKey());
                    record.addWitness(self.publicKey());
                    record.verify(requiredWitnesses());
                    return new Attestation.Signed(attestation, own.sign(attestation.signedBytes()));
                });
    }

    /**
     * Handles an attestation.
     *
     * @param sender the presumed author, as for a heartbeat
     */
    public void received(PublicKey sender, Attestation.Signed message, Instant now) {
        Attestation attestation = message.attestation();
        boolean plausible =
                attestation.publicKey().equals(sender)
                        && isNamed(sender, attestation.witness())
                        && Heartbeat.isTimely(attestation.timestamp(), now);
        if (!plausible) {
            return;
        }
        Optional<PublicKey> author = Optional.ofNullable(authors.get(attestation.heartbeat()));
        boolean known = author.filter(key -> record(key).hasWitness(sender)).isPresent();
        if (!known && signatures.verify(sender, attestation.signedBytes(), message.signature())) {
            author.ifPresentOrElse(key -> witnessed(key, attestation), () -> bufferEarly(attestation));
        }
    }

    private void witnessed(PublicKey author, Attestation attestation) {
        if (isWitness(attestation.publicKey(), author, attestation.heartbeat())) {
            record(author).addWitness(attestation.publicKey());
            record(author).verify(requiredWitnesses());
        }
    }

    /** Buffers an early attestation. An honest witness sends at most one per voter in an interval. */
    private void bufferEarly(Attestation attestation) {
        SortedMap<Hash, Attestation> waiting = early.computeIfAbsent(attestation.publicKey(), _ -> new TreeMap<>());
        waiting.values().removeIf(other -> other.timestamp() + age() < attestation.timestamp());
        if (waiting.size() < members.size()) {
            waiting.put(attestation.heartbeat(), attestation);
        }
    }

    private long age() {
        return 2 * interval.toSeconds();
    }

    private boolean isNamed(PublicKey key, String name) {
        return members.find(key).filter(member -> member.name().equals(name)).isPresent();
    }

    /** The witnesses are consecutive voters from an index given by the heartbeat's hash, excluding its author. */
    private boolean isWitness(PublicKey witness, PublicKey author, Hash heartbeat) {
        int size = members.size();
        List<Member> all = members.members();
        int first = firstWitness(heartbeat);
        for (int i = 0; i < Math.min(size, WITNESSES); i++) {
            if (all.get((first + i) % size).publicKey().equals(witness)) {
                return !witness.equals(author);
            }
        }
        return false;
    }

    /** When a witness sends its attestation. Each goes to every peer, so as few as possible do. */
    public enum Turn {
        /** It is among the first connected witnesses, whose attestations verify the heartbeat. */
        FIRST,
        /** It sends only if {@link #lacksWitnesses} still holds a little later. */
        SPARE,
        NEVER
    }

    /** Returns when this node, a witness of the heartbeat, sends its attestation. */
    public Turn turn(Heartbeat heartbeat, Predicate<Member> isConnected) {
        List<Member> all = members.members();
        int first = firstWitness(heartbeat.hash());
        long before =
                IntStream.range(0, Math.min(all.size(), WITNESSES))
                        .mapToObj(i -> all.get((first + i) % all.size()))
                        .takeWhile(member -> !member.publicKey().equals(own.publicKey()))
                        .filter(member -> !member.publicKey().equals(heartbeat.publicKey()))
                        .filter(isConnected)
                        .count();
        if (before < REQUIRED_WITNESSES) {
            return Turn.FIRST;
        }
        return before < REQUIRED_WITNESSES + SPARE_WITNESSES ? Turn.SPARE : Turn.NEVER;
    }

    /** Whether a voter's newest heartbeat has this hash, and too few witnesses besides this node. */
    public boolean lacksWitnesses(Hash heartbeat) {
        PublicKey author = authors.get(heartbeat);
        return author != null && record(author).witnessesBesides(own.publicKey()) < requiredWitnesses();
    }

    /** Whether the voter has a verified heartbeat that does not keep it active at this time. */
    public boolean expiresBy(PublicKey voter, Instant time) {
        return record(voter).expiresBy(time);
    }

    private int firstWitness(Hash heartbeat) {
        return Math.floorMod(ByteBuffer.wrap(heartbeat.bytes().toArray()).getInt(), members.size());
    }

    /** Returns the number of witnesses that verify a heartbeat: min(3, quorum − 1), or 0 on a standby. */
    private int requiredWitnesses() {
        return ownStandby.isPresent() ? 0 : Math.min(REQUIRED_WITNESSES, members.quorum() - 1);
    }

    private HeartbeatRecord record(PublicKey key) {
        return records.computeIfAbsent(key, _ -> new HeartbeatRecord());
    }

    /** Returns the statistics of all voters, in the order of the voter set. */
    public List<HeartbeatView> view() {
        return members.members().stream().map(member -> record(member.publicKey()).view(member, interval)).toList();
    }
}
