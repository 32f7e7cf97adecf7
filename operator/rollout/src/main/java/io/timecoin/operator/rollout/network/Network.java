package io.timecoin.operator.rollout.network;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A network as the answers of its masternodes show it. Others may have masternodes on the same chain: the quorum and who is live
 * are about all of them, the rest is about one's own. How many masternodes count follows from the chain, as the node with the
 * highest head tells it; while nobody answers, from what was known before, and at first from the masternodes that exist. A node
 * of another chain than most (by its genesis) is not listened to.
 */
public final class Network {
    /** Each look polls anew; an answer as old as this comes from a poller that is stuck. */
    private static final Duration ANSWER_LIFETIME = Duration.ofSeconds(30);

    private final Map<String, Masternode> masternodes = new LinkedHashMap<>();
    private final Map<String, NodeStatus> answers = new LinkedHashMap<>();
    private final Map<String, Standing> standings = new LinkedHashMap<>();
    private final Set<String> registered;
    private final Set<String> counted;
    private final ObservedSeats seats;
    private final Map<String, String> idByName = new LinkedHashMap<>();
    private final List<Outsider> outsiders;
    private final MasternodeConnections connections;
    private final Activity activity;
    private final SeenApprovals approvals;
    private final String genesis;
    private final long chainAnswers;
    private final Optional<NodeStatus> head;
    private final Quorum quorum;

    private Network(
            Observed observed, Set<String> registered, Optional<ChainStatus> known, Instant now) {
        this.registered = Set.copyOf(registered);
        for (Masternode masternode : observed.masternodes()) {
            masternodes.put(masternode.name(), masternode);
            if (!isStale(masternode.health(), now)) {
                masternode.status().ifPresent(status -> answers.put(masternode.name(), status));
            }
        }
        genesis = mostCommonGenesis(answers.values());
        chainAnswers = chainAnswers().count();
        head = chainAnswers().max(Comparator.comparingLong(status -> status.chain().height()));
        Map<String, String> nameById = namesById(observed.enrolment());
        nameById.forEach((id, name) -> idByName.put(name, id));
        seats = new ObservedSeats(head, chainAnswers().toList(), nameById, known);
        counted =
                registered.stream()
                        .filter(name -> !seats.isStandby(name))
                        .collect(toUnmodifiableSet());
        outsiders =
                head.map(status -> status.consensus().members())
                        .map(all -> Outsiders.of(all, nameById.keySet(), chainAnswers().toList()))
                        .orElse(List.of());
        connections =
                new MasternodeConnections(
                        nameById,
                        outsiders.stream().map(Outsider::nodeId).collect(Collectors.toSet()),
                        answers);
        activity = new Activity(answers.values(), isShared() && answers.size() == 1);
        approvals = new SeenApprovals(answers.values());
        quorum = new Quorum(countMembers(known.map(ChainStatus::members).orElse(0)));
        masternodes.forEach((name, masternode) -> standings.put(name, judge(masternode)));
    }

    /** The network that was observed, where all of its masternodes are registered and nothing else is known. */
    public static Network of(Observed observed, Instant now) {
        Set<String> all =
                observed.masternodes().stream().map(Masternode::name).collect(toUnmodifiableSet());
        return of(observed, all, Optional.empty(), now);
    }

    /**
     * The network that was observed.
     *
     * @param registered names of its voters and standbys; the others only follow the chain
     * @param known the chain as an earlier poll found it
     */
    public static Network of(
            Observed observed, Set<String> registered, Optional<ChainStatus> known, Instant now) {
        return new Network(observed, registered, known, now);
    }

    /** The own masternodes by their ids: what a node answers is as good as its key. */
    private Map<String, String> namesById(Enrolment enrolment) {
        Map<String, String> names = new LinkedHashMap<>();
        enrolment.nodeIds().forEach((name, id) -> names.put(id, name));
        answers.forEach((name, status) -> names.put(status.nodeId(), name));
        return names;
    }

    /** Who a masternode is, where the platform or its own answer tells. */
    public Optional<String> nodeId(Masternode masternode) {
        return Optional.ofNullable(idByName.get(masternode.name()));
    }

    /** The masternodes of others. */
    public List<Outsider> outsiders() {
        return outsiders;
    }

    /** Whether others have masternodes on this chain too. */
    public boolean isShared() {
        return !outsiders.isEmpty();
    }

    /** Whether nobody else has masternodes on this chain. */
    public boolean hasWholeChain() {
        return counted.size() >= quorum.members();
    }

    /** Whether it votes; a standby or a full node only follows the chain, and the quorum does not need it. */
    public boolean isCounted(Masternode masternode) {
        return counted.contains(masternode.name());
    }

    /** Whether it is a voter or a standby. */
    public boolean isRegistered(Masternode masternode) {
        return registered.contains(masternode.name());
    }

    /** Whether it is registered without a seat. */
    public boolean isStandby(Masternode masternode) {
        return seats.isStandby(masternode.name());
    }

    /** How many own masternodes vote. */
    public int seatsHeld() {
        return counted.size();
    }

    /** How many own voters can support a motion, now or after their restart. */
    public int votesHeld() {
        return seatsHeld() - count(Standing.DOWN) - count(Standing.ASLEEP);
    }

    /** The own standbys that are about to be seated, because the own voters are a quorum and seats are free. */
    public List<Masternode> awaitedSeats() {
        boolean canSeat =
                votesHeld() >= quorum.votes() && quorum.members() < ObservedSeats.MAX_SEATS;
        return masternodes(
                one -> canSeat && isLive(one) && nodeId(one).filter(seats::isNewcomer).isPresent());
    }

    public ObservedSeats seats() {
        return seats;
    }

    /** All own masternodes, in the order of {@link Observed}. */
    public List<Masternode> masternodes() {
        return List.copyOf(masternodes.values());
    }

    /** The masternodes that this holds for, in order. */
    public List<Masternode> masternodes(Predicate<Masternode> condition) {
        return masternodes.values().stream().filter(condition).toList();
    }

    public Optional<Masternode> find(String name) {
        return Optional.ofNullable(masternodes.get(name));
    }

    /** What the masternode answered, if it did. */
    public Optional<NodeStatus> answer(Masternode masternode) {
        return Optional.ofNullable(answers.get(masternode.name()));
    }

    public MasternodeConnections connections() {
        return connections;
    }

    public Activity activity() {
        return activity;
    }

    public SeenApprovals approvals() {
        return approvals;
    }

    public Quorum quorum() {
        return quorum;
    }

    public Standing standing(Masternode masternode) {
        return standings.getOrDefault(masternode.name(), Standing.DOWN);
    }

    public boolean isLive(Masternode masternode) {
        return standing(masternode) == Standing.LIVE;
    }

    /**
     * Whether the replacement of this masternode takes nothing away from the quorum. One that the operator does not
     * reach may be live; but where enough others surely are, it is not needed.
     */
    public boolean isFreeToReplace(Masternode masternode) {
        if (!isCounted(masternode)) {
            return true;
        }
        return switch (standing(masternode)) {
            case RESTARTING, IMPAIRED, ASLEEP, DOWN -> true;
            case UNKNOWN -> live() >= quorum.votes();
            case LIVE -> false;
        };
    }

    /** What a masternode waits for that was told to stop and goes on signing; a part of a sentence. */
    public Optional<String> waitsToStop(Masternode masternode) {
        return answer(masternode).flatMap(NodeStatus::waitsToStop);
    }

    /** Whether its process runs and is of no use to the chain; it may not even end when it is told to. */
    public boolean hangs(Masternode masternode) {
        return masternode.container() instanceof ContainerState.Running
                && waitsToStop(masternode).isEmpty()
                && switch (standing(masternode)) {
                    case IMPAIRED, DOWN -> true;
                    case LIVE, UNKNOWN, RESTARTING, ASLEEP -> false;
                };
    }

    /** How many masternodes of the chain are surely live, whoever has them. */
    public int live() {
        return count(Standing.LIVE) + liveOutsiders();
    }

    /** How many of one's own that the chain counts stand like this. */
    public int count(Standing standing) {
        return masternodes(one -> isCounted(one) && standing(one) == standing).size();
    }

    /**
     * Whether no block can come, however well those do that the operator does not reach. Who waits to stop signs until it goes.
     */
    public boolean lacksQuorum() {
        int own = count(Standing.LIVE) + count(Standing.UNKNOWN) + leaving();
        return own + perhapsLiveOutsiders() < quorum.votes();
    }

    /** How many of one's own are on their way out and still sign: they wait to stop, or have not heard yet that they are to. */
    public int leaving() {
        return masternodes(one -> isCounted(one) && signsOnItsWayOut(one)).size();
    }

    private boolean signsOnItsWayOut(Masternode masternode) {
        return switch (standing(masternode)) {
            case RESTARTING, DOWN ->
                    waitsToStop(masternode).isPresent()
                            || answer(masternode)
                                    .filter(status ->
                                            judgeAnswer(masternode, status) == Standing.LIVE)
                                    .isPresent();
            case LIVE, UNKNOWN, IMPAIRED, ASLEEP -> false;
        };
    }

    /** Whether no block could come if all of one's own masternodes were live: then others are missing. */
    public boolean lacksOthers() {
        return isShared() && counted.size() + perhapsLiveOutsiders() < quorum.votes();
    }

    /** Whether so many are heard of that the rest cannot decide a block among themselves. */
    public boolean isSeenByEnough() {
        return quorum.members() - chainAnswers - liveOutsiders() < quorum.votes();
    }

    private int liveOutsiders() {
        return (int) outsiders.stream().filter(Outsider::live).count();
    }

    /** Nobody but a node that has caught up knows who is there. */
    private int perhapsLiveOutsiders() {
        boolean isSeen = chainAnswers().anyMatch(NodeStatus::synced);
        return isSeen ? liveOutsiders() : Math.max(0, quorum.members() - counted.size());
    }

    /** How many own nodes answer for this chain. */
    public int answers() {
        return Math.toIntExact(chainAnswers);
    }

    /** The answer with the highest head; empty while nobody answers. */
    public Optional<NodeStatus> head() {
        return head;
    }

    /** The highest height that a masternode tells; 0 while nobody answers. */
    public long height() {
        return head.map(status -> status.chain().height()).orElse(0L);
    }

    /** The slot of the highest block. */
    public Optional<Instant> headSlot() {
        return head.flatMap(status -> status.chain().headTime());
    }

    /** Hash of the genesis block that most answers name; empty text while nobody answers. */
    public String genesis() {
        return genesis;
    }

    /** Slots that the chain has missed: all masternodes tell the same, but for one that has just begun. */
    public long missedSlots() {
        return chainAnswers().mapToLong(status -> status.chain().missedSlots()).max().orElse(0);
    }

    private Stream<NodeStatus> chainAnswers() {
        return answers.values().stream()
                .filter(status -> status.chain().genesisHash().equals(genesis));
    }

    private static boolean isStale(Health health, Instant now) {
        return health instanceof Health.Answered answer
                && answer.takenAt().plus(ANSWER_LIFETIME).isBefore(now);
    }

    /** Of equally common ones, the one that was named first. */
    private static String mostCommonGenesis(Collection<NodeStatus> answers) {
        Map<String, Long> named =
                answers.stream()
                        .collect(
                                Collectors.groupingBy(
                                        status -> status.chain().genesisHash(),
                                        LinkedHashMap::new,
                                        Collectors.counting()));
        return named.entrySet().stream()
                .reduce((most, next) -> next.getValue() > most.getValue() ? next : most)
                .map(Map.Entry::getKey)
                .orElse("");
    }

    private int countMembers(int knownMembers) {
        int told = head.map(status -> status.consensus().totalMasternodes()).orElse(0);
        if (told > 0) {
            return told;
        }
        int own = counted.isEmpty() ? masternodes.size() : counted.size();
        return knownMembers > 0 ? knownMembers : Math.max(1, own);
    }

    private Standing judge(Masternode masternode) {
        if (masternode.asleep()) {
            return Standing.ASLEEP;
        }
        boolean isThere = masternode.mayBeRunning() || waitsToStop(masternode).isPresent();
        if (masternode.instance().isEmpty() || !isThere) {
            return Standing.DOWN;
        }
        if (masternode.isChanging()) {
            return Standing.RESTARTING;
        }
        return answer(masternode)
                .map(status -> judgeAnswer(masternode, status))
                .orElseGet(() -> judgeSilence(masternode));
    }

    /**
     * With itself, a masternode needs q − 1 others to decide a block. Where fewer others are there it is not to blame,
     * and the count of the live says that quorum is lost. Among masternodes of others it may reach only some, which pass on what
     * it signs.
     */
    private Standing judgeAnswer(Masternode masternode, NodeStatus status) {
        long needed = Math.min(quorum.votes() - 1, chainAnswers - 1);
        int held =
                connections.countOf(masternode.name())
                        + connections.countOutside(masternode.name());
        boolean together = held >= (isShared() ? Math.max(1, needed) : needed);
        boolean sameChain = status.chain().genesisHash().equals(genesis);
        return status.synced() && together && sameChain ? Standing.LIVE : Standing.IMPAIRED;
    }

    /** Only the answer of another can tell a masternode that is gone from one that the operator does not reach. */
    private Standing judgeSilence(Masternode masternode) {
        return answers.isEmpty() || connections.isSeen(masternode.name())
                ? Standing.UNKNOWN
                : Standing.DOWN;
    }
}
