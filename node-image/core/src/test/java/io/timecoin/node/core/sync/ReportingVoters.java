package io.timecoin.node.core.sync;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.UnconnectedNode;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.StoredChain;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.masternode.Closings;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.recovery.RewindWitnesses;
import io.timecoin.node.simulated.MemoryFinalityStore;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A test fixture: a node at height {@link #HEAD}, to which voter number i reports over connection number i. */
final class ReportingVoters {
    static final long HEAD = 20;

    /** The number of the node's own key if it has a seat. The other voters count from 1. */
    static final int SEATED = 0;

    /** The number of a key without a seat. */
    static final int UNSEATED = 1_000;

    static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    final LocalChain chain;
    final ReportedChains reported;
    final ConflictingVoters conflicting;
    private final UnconnectedNode parts = new UnconnectedNode();

    ReportingVoters(int size, int own, Branch branch) {
        MemberSet voters =
                new MemberSet(
                        IntStream.range(0, size)
                                .mapToObj(number ->
                                        new Member(key(number), MasternodeTier.FREE, "address", "voter-" + number))
                                .toList());
        Genesis genesis =
                new Genesis(
                        "test",
                        NetworkType.TESTNET,
                        2,
                        NetworkType.TESTNET.genesisTime(),
                        AdmissionRule.FREE,
                        RuleSet.NEWEST,
                        voters.members(),
                        List.of());
        ChainState start = ChainState.genesis(genesis);
        Membership membership =
                new Membership(
                        branch.firstSet(),
                        voters,
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        voters,
                        new TreeSet<>(),
                        new TreeSet<>(),
                        branch,
                        Closings.NONE);
        StoredChain found =
                new StoredChain(
                        new ChainState(HEAD, start.hash(), start.timestamp(), start.utxo()),
                        membership,
                        Optional.empty(),
                        1,
                        0,
                        0,
                        Map.of(),
                        _ -> Optional.empty(),
                        _ -> Optional.empty(),
                        new MemoryFinalityStore(),
                        RecoveryState.NONE,
                        Optional.empty(),
                        RewindWitnesses.NONE);
        chain =
                new LocalChain(
                        UnconnectedNode.settings(genesis, parts.key(own)), new StubSignatures(), found, parts.step);
        Function<ConnectionId, Optional<PublicKey>> keys = connection -> Optional.of(key((int) connection.value()));
        reported = new ReportedChains(key(own), chain, keys);
        conflicting = new ConflictingVoters(chain, keys, parts.router, reported);
    }

    /** Returns a node that has awaited its rewind block since {@link #NOW}. */
    static ReportingVoters marked(int size, int own) {
        ReportingVoters node = new ReportingVoters(size, own, Branch.ORIGINAL);
        node.chain.rewindBegan(NOW);
        return node;
    }

    /** Returns the status of a peer that awaits no rewind block. */
    static ChainStatus at(long height, Branch branch) {
        return new ChainStatus(
                height,
                Hash.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.of(branch).filter(Branch::isRewound),
                Optional.empty());
    }

    /** Returns the status of a peer that awaits its rewind block. */
    static ChainStatus waitingSince(Instant start) {
        return new ChainStatus(
                HEAD,
                Hash.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(start.toEpochMilli()));
    }

    /** Lets the voters 1 to {@code count} report. */
    void hearFirst(int count, ChainStatus status) {
        IntStream.rangeClosed(1, count).forEach(number -> hear(number, status));
    }

    void hear(int number, ChainStatus status) {
        reported.add(new ConnectionId(number), status);
        conflicting.check(new ConnectionId(number));
    }

    void disconnect(int number) {
        conflicting.removeConnection(new ConnectionId(number));
        reported.removeConnection(new ConnectionId(number));
    }

    private PublicKey key(int number) {
        return parts.key(number).publicKey();
    }
}
