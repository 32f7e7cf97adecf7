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
 * Which voters say that they are alive, and who has seen it (protocol.md, Heartbeats, consensus.md, Membership).
 * Each signs a heartbeat in every interval; its witnesses sign that they saw it; with enough of them it is verified.
 * That is a view for people and operators: who decides a height follows from blocks alone.
 *
 * <p>A heartbeat or attestation comes from whoever signed it, so a masternode costs its peers one check of a signature
 * for each of its messages, and nobody else costs any.
 */
public final class Heartbeats {
    /** Masternodes that attest one heartbeat: enough for any quorum of witnesses, and a bound in large networks. */
    static final int WITNESSES = 16;

    /** So many witnesses verify a heartbeat, where the quorum is not smaller. */
    private static final int NEEDED = 3;

    /** Witnesses that send their attestation: two may fail to. */
    private static final int SENDERS = NEEDED + 2;

    /** The longest time between two heartbeats: three fit into the time that one counts. */
    private static final Duration LONGEST = Duration.ofSeconds(60);

    private static final Duration SHORTEST = Duration.ofSeconds(5);
    private static final int BLOCKS = 5;

    private final Signer own;
    private final SignatureVerifier signatures;
    private final Duration interval;
    private final SortedMap<PublicKey, HeartbeatRecord> records = new TreeMap<>();

    /** Whose newest heartbeat has a hash. */
    private final Map<Hash, PublicKey> authors = new TreeMap<>();

    /** The newest attestation of each witness that came before its heartbeat, as links are not equally fast. */
    private final SortedMap<PublicKey, SortedMap<Hash, Attestation>> early = new TreeMap<>();

    private MemberSet members;
    private Optional<Member> ownStandby = Optional.empty();
    private long sequence;

    /** @param own whose heartbeats this node signs, while it is a masternode */
    public Heartbeats(
            Signer own, SignatureVerifier signatures, Duration blockInterval, MemberSet members) {
        this.own = own;
        this.signatures = signatures;
        this.interval = intervalOf(blockInterval);
        this.members = members;
    }

    /** Five blocks, but not more than a minute: a test network shows sooner who is away. */
    private static Duration intervalOf(Duration blockInterval) {
        Duration blocks = blockInterval.multipliedBy(BLOCKS);
        if (blocks.compareTo(LONGEST) > 0) {
            return LONGEST;
        }
        return blocks.compareTo(SHORTEST) < 0 ? SHORTEST : blocks;
    }

    /** Time between two heartbeats. */
    public Duration interval() {
        return interval;
    }

    /** The masternodes have changed; who has left is forgotten. */
    public void membersChanged(MemberSet changed) {
        members = changed;
        records.keySet().removeIf(key -> !changed.contains(key));
        authors.values().removeIf(key -> !changed.contains(key));
        early.keySet().removeIf(key -> !changed.contains(key));
    }

    /**
     * This node's registration while it is a standby. A standby signs heartbeats too. It is sent no attestations, so a
     * voter's signature alone verifies a heartbeat there.
     */
    public void standBy(Optional<Member> registration) {
        ownStandby = registration;
    }

    /**
     * An interval is over.
     *
     * @return this masternode's next heartbeat; nothing of a node that is none
     */
    public Optional<Heartbeat.Signed> tick(Instant now) {
        members.members().forEach(member -> record(member.publicKey()).tick(now));
        Optional<Heartbeat.Signed> ofVoter =
                members.find(own.publicKey()).map(member -> beat(member, now));
        ofVoter.map(Heartbeat.Signed::heartbeat).ifPresent(this::take);
        return ofVoter.or(() -> ownStandby.map(member -> beat(member, now)));
    }

    /** The number grows through restarts without being stored: it is the time, or one more than the last. */
    private Heartbeat.Signed beat(Member member, Instant now) {
        sequence = Math.max(sequence + 1, now.getEpochSecond());
        Heartbeat heartbeat =
                new Heartbeat(member.name(), sequence, now.getEpochSecond(), own.publicKey());
        return new Heartbeat.Signed(heartbeat, own.sign(heartbeat.signedBytes()));
    }

    /**
     * A heartbeat came.
     *
     * @param sender who is believed to have sent it: whoever has proved a key speaks for it, and masternodes pass on what
     *     others have signed
     * @return this masternode's attestation, if it is a witness of it
     */
    public Optional<Attestation.Signed> received(
            PublicKey sender, Heartbeat.Signed message, Instant now) {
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
        take(heartbeat);
        return attest(heartbeat, now);
    }

    /** Whether it is the newest of its masternode. */
    public boolean isNewest(Heartbeat heartbeat) {
        return heartbeat.publicKey().equals(authors.get(heartbeat.hash()));
    }

    /** Whether the attestation counts, or waits for its heartbeat. */
    public boolean isTaken(Attestation attestation) {
        PublicKey witness = attestation.publicKey();
        PublicKey author = authors.get(attestation.heartbeat());
        return author == null
                ? early.getOrDefault(witness, new TreeMap<>()).containsKey(attestation.heartbeat())
                : record(author).hasWitness(witness);
    }

    private void take(Heartbeat heartbeat) {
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
        record.verify(needed());
    }

    private Optional<Attestation.Signed> attest(Heartbeat heartbeat, Instant now) {
        return members.find(own.publicKey())
                .filter(self ->
                        isWitness(self.publicKey(), heartbeat.publicKey(), heartbeat.hash()))
                .map(self -> {
                    Attestation attestation =
                            new Attestation(
                                    heartbeat.hash(),
                                    self.name(),
                                    now.getEpochSecond(),
                                    self.publicKey());
                    HeartbeatRecord record = record(heartbeat.publicKey());
                    record.addWitness(self.publicKey());
                    record.verify(needed());
                    return new Attestation.Signed(attestation, own.sign(attestation.signedBytes()));
                });
    }

    /**
     * An attestation came.
     *
     * @param sender as of a heartbeat
     */
    public void received(PublicKey sender, Attestation.Signed message, Instant now) {
        Attestation attestation = message.attestation();
        boolean plausible =
                attestation.publicKey().equals(sender)
                        && isNamed(sender, attestation.witness())
                        && isTimely(attestation, now);
        if (!plausible) {
            return;
        }
        Optional<PublicKey> author = Optional.ofNullable(authors.get(attestation.heartbeat()));
        boolean known = author.filter(key -> record(key).hasWitness(sender)).isPresent();
        if (!known && signatures.verify(sender, attestation.signedBytes(), message.signature())) {
            author.ifPresentOrElse(
                    key -> witnessed(key, attestation), () -> keepEarly(attestation));
        }
    }

    private void witnessed(PublicKey author, Attestation attestation) {
        if (isWitness(attestation.publicKey(), author, attestation.heartbeat())) {
            record(author).addWitness(attestation.publicKey());
            record(author).verify(needed());
        }
    }

    /** One for each masternode is all that a witness has to say in an interval. */
    private void keepEarly(Attestation attestation) {
        SortedMap<Hash, Attestation> waiting =
                early.computeIfAbsent(attestation.publicKey(), _ -> new TreeMap<>());
        waiting.values().removeIf(other -> other.timestamp() + age() < attestation.timestamp());
        if (waiting.size() < members.size()) {
            waiting.put(attestation.heartbeat(), attestation);
        }
    }

    private long age() {
        return 2 * interval.toSeconds();
    }

    private static boolean isTimely(Attestation attestation, Instant now) {
        Instant time = Instant.ofEpochSecond(attestation.timestamp());
        return Duration.between(time, now).abs().compareTo(Heartbeat.WINDOW) <= 0;
    }

    private boolean isNamed(PublicKey key, String name) {
        return members.find(key).filter(member -> member.name().equals(name)).isPresent();
    }

    /** Those that follow in the set from where the heartbeat's hash points, its author left out. */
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

    /**
     * Whether peers need this node's attestation of the heartbeat. Each goes to every peer, so only the first few witnesses that
     * are there send theirs.
     */
    public boolean isAttestationNeeded(Heartbeat heartbeat, Predicate<Member> isConnected) {
        List<Member> all = members.members();
        int first = firstWitness(heartbeat.hash());
        return IntStream.range(0, Math.min(all.size(), WITNESSES))
                        .mapToObj(i -> all.get((first + i) % all.size()))
                        .takeWhile(member -> !member.publicKey().equals(own.publicKey()))
                        .filter(member -> !member.publicKey().equals(heartbeat.publicKey()))
                        .filter(isConnected)
                        .count()
                < SENDERS;
    }

    private int firstWitness(Hash heartbeat) {
        return Math.floorMod(ByteBuffer.wrap(heartbeat.bytes().toArray()).getInt(), members.size());
    }

    /** min(3, q − 1): witnesses that verify a heartbeat. */
    private int needed() {
        return ownStandby.isPresent() ? 0 : Math.min(NEEDED, members.quorum() - 1);
    }

    private HeartbeatRecord record(PublicKey key) {
        return records.computeIfAbsent(key, _ -> new HeartbeatRecord());
    }

    /** All masternodes, in the order of the set. */
    public List<HeartbeatView> view() {
        return members.members().stream()
                .map(member -> record(member.publicKey()).view(member, interval))
                .toList();
    }
}
