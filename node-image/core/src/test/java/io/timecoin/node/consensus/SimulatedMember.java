package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.ConsensusVerifier;
import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Refusal;
import io.timecoin.node.certificate.commit.Verification;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.simulation.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** An honest member that runs the real {@link HeightConsensus} for successive heights. Its disk survives crashes. */
final class SimulatedMember {
    /** Maximum number of buffered messages for the next height. */
    private static final int EARLY_MAX = 200;

    private record Early(int from, MemberMessage message) {}

    final int index;
    private final TestNetwork network;
    private final World world;
    private final Invariants invariants;
    private final Defect defect;
    private final HalfQuorum half;
    private final int heights;

    private final List<CertifiedBlock> chain = new ArrayList<>();
    private Optional<Bytes> disk = Optional.empty();

    private final List<Early> early = new ArrayList<>();
    private Optional<HeightConsensus> current = Optional.empty();
    private Optional<HeightConsensus> last = Optional.empty();
    private int starts;
    private int built;
    private boolean up;

    SimulatedMember(int index, TestNetwork network, World world, Invariants invariants, Defect defect, int heights) {
        this.index = index;
        this.network = network;
        this.world = world;
        this.invariants = invariants;
        this.defect = defect;
        this.half = new HalfQuorum(network.signers);
        this.heights = heights;
    }

    boolean isUp() {
        return up;
    }

    /** Counts the starts, which invalidate the timers and answers of earlier processes. */
    int starts() {
        return starts;
    }

    long height() {
        return chain.size() + 1L;
    }

    boolean isDone() {
        return chain.size() >= heights;
    }

    HeightContext context() {
        return context(height());
    }

    private HeightContext context(long height) {
        Hash previous = height == 1 ? TestNetwork.CHAIN : chain.get((int) height - 2).block().hash();
        return network.context(height, previous);
    }

    Optional<ConsensusView> view() {
        return current.map(HeightConsensus::view);
    }

    void start() {
        up = true;
        starts++;
        if (defect == Defect.STATE_LOST_AT_RESTART) {
            disk = Optional.empty();
        }
        begin(disk.map(SimulatedMember::read));
    }

    private static ConsensusRecord read(Bytes bytes) {
        return switch (ConsensusRecord.fromBytes(bytes)) {
            case ConsensusRecord.ReadResult.Restored(ConsensusRecord record) -> record;
            case ConsensusRecord.ReadResult.Corrupt(String sentence) -> throw new Violation(sentence);
        };
    }

    void crash() {
        up = false;
        current = Optional.empty();
        last = Optional.empty();
        early.clear();
    }

    private void begin(Optional<ConsensusRecord> record) {
        if (isDone()) {
            return;
        }
        Signer signer = network.signers.get(index);
        current =
                Optional.of(
                        new HeightConsensus(
                                context(),
                                Optional.of(signer),
                                Timeouts.DEFAULT,
                                record.filter(stored -> stored.height() == height()),
                                TestNetwork.scheduled(context())));
        world.answer(this, new ConsensusEvent.SlotOpened());
        List<Early> waiting = List.copyOf(early);
        early.clear();
        waiting.forEach(message -> receive(message.from, message.message));
    }

    void receive(int from, Packet packet) {
        switch (packet) {
            case Packet.Said(MemberMessage message) -> receive(from, message);
            case Packet.WantBlock(long height, Hash hash) ->
                    find(height, hash).ifPresent(block -> world.send(index, from, new Packet.GiveBlock(block)));
            case Packet.GiveBlock(Block block) -> {
                if (block.height() == height()) {
                    step(new ConsensusEvent.BlockFetched(block));
                }
            }
        }
    }

    private Optional<Block> find(long height, Hash hash) {
        return height < height()
                ? Optional.of(chain.get((int) height - 1).block()).filter(block -> block.hash().equals(hash))
                : current.flatMap(consensus -> consensus.block(hash));
    }

    private void receive(int from, MemberMessage message) {
        if (message.height() == height() && !isDone()) {
            verified(context(), message).ifPresent(this::step);
        } else if (message.height() == height() + 1 && early.size() < EARLY_MAX) {
            early.add(new Early(from, message));
        } else if (message.height() < height()) {
            answerOld(from, message);
        }
    }

    private void answerOld(int from, MemberMessage message) {
        boolean isLast = message.height() == height() - 1;
        if (isLast && last.isPresent()) {
            verified(context(message.height()), message).ifPresent(event -> perform(last.get().step(event)));
        } else if (!(message instanceof CommitCertificate)) {
            CommitCertificate certificate = chain.get((int) message.height() - 1).certificate();
            world.send(index, from, new Packet.Said(certificate));
        }
    }

    private Optional<ConsensusEvent> verified(HeightContext context, MemberMessage message) {
        ConsensusVerifier verifier = new ConsensusVerifier(context, network.signatures);
        return switch (message) {
            case Vote vote -> {
                Optional<ConsensusEvent> event = event(verifier.verify(vote), ConsensusEvent.VoteReceived::new);
                event.ifPresent(_ -> count(vote));
                yield event;
            }
            case Proposal proposal ->
                    event(
                            careless(verifier.verify(proposal), proposal),
                            valid -> new ConsensusEvent.ProposalReceived(defect.taken(valid)));
            case CommitCertificate certificate ->
                    event(verifier.verify(certificate), ConsensusEvent.CertificateReceived::new);
        };
    }

    private void count(Vote vote) {
        if (defect == Defect.QUORUM_OF_HALF) {
            half.completed(vote).forEach(other -> world.answer(this, new ConsensusEvent.VoteReceived(other)));
        }
    }

    private Verification<Verified<Proposal>> careless(
            Verification<Verified<Proposal>> verification, Proposal proposal) {
        boolean passes =
                defect == Defect.PROOF_OF_LOCK_NOT_VERIFIED
                        && verification instanceof Verification.Refused<Verified<Proposal>> refused
                        && refused.reason() == Refusal.BAD_JUSTIFICATION;
        return passes ? new Verification.Ok<>(Verified.trusted(proposal)) : verification;
    }

    private static <T> Optional<ConsensusEvent> event(Verification<T> verification, Function<T, ConsensusEvent> event) {
        return switch (verification) {
            case Verification.Ok<T>(T value) -> Optional.of(event.apply(value));
            case Verification.Refused<T> _ -> Optional.empty();
        };
    }

    void timedOut(ConsensusTimeout timeout) {
        Optional<HeightConsensus> owner = timeout.height() == height() ? current : last;
        owner.ifPresent(consensus -> perform(consensus.step(new ConsensusEvent.TimeoutFired(timeout))));
    }

    void step(ConsensusEvent event) {
        current.ifPresent(consensus -> perform(consensus.step(event)));
    }

    private void perform(List<ConsensusEffect> effects) {
        int start = starts;
        for (ConsensusEffect effect : effects) {
            if (up && world.crashesNow(this)) {
                crash();
            }
            if (!up || starts != start) {
                return;
            }
            world.observe(index, effect);
            perform(effect);
        }
    }

    private void perform(ConsensusEffect effect) {
        switch (effect) {
            case ConsensusEffect.Persist(ConsensusRecord record) -> {
                disk = Optional.of(record.toBytes());
                invariants.persists(record);
            }
            case ConsensusEffect.Broadcast(MemberMessage message) -> broadcast(message);
            case ConsensusEffect.Send(PublicKey to, MemberMessage message) -> {
                if (defect != Defect.OWN_MESSAGES_ONLY_RESENT || !(message instanceof Vote)) {
                    world.send(index, network.indexOf(to), new Packet.Said(message));
                }
            }
            case ConsensusEffect.Arm(ConsensusTimeout timeout, var after) -> world.arm(this, timeout, after);
            case ConsensusEffect.BuildBlock(int round) ->
                    world.answer(this, new ConsensusEvent.BlockBuilt(build(round)));
            case ConsensusEffect.CheckBlock(Block block) ->
                    world.answer(this, new ConsensusEvent.BlockChecked(block, TestNetwork.validity(block)));
            case ConsensusEffect.RequestBlock(Hash block, List<PublicKey> from) ->
                    from.forEach(
                            voter -> world.send(index, network.indexOf(voter), new Packet.WantBlock(height(), block)));
            case ConsensusEffect.Decided(Block block, CommitCertificate certificate) -> commit(block, certificate);
            case ConsensusEffect.CertificateExtended(CommitCertificate certificate) ->
                    invariants.decided(
                            context(certificate.height()),
                            chain.get((int) certificate.height() - 1).block(),
                            certificate);
            case ConsensusEffect.FoundEvidence _ -> {}
            case ConsensusEffect.Halted(String sentence) -> throw new Violation(sentence);
        }
    }

    private Block build(int round) {
        built++;
        return TestNetwork.block(context(), "by %d in round %d, start %d, %d".formatted(index, round, starts, built));
    }

    private void broadcast(MemberMessage message) {
        invariants.sends(index, message);
        if (message instanceof Vote vote) {
            count(vote);
        }
        for (int to = 0; to < network.size(); to++) {
            if (to != index) {
                world.send(index, to, new Packet.Said(message));
            }
        }
    }

    private void commit(Block block, CommitCertificate certificate) {
        invariants.decided(context(), block, certificate);
        chain.add(new CertifiedBlock(block, certificate));
        last = current;
        current = Optional.empty();
        begin(Optional.empty());
    }
}
