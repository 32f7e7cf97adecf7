package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.network.Quorum;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.operator.rollout.network.RegistrationState;
import io.timecoin.operator.rollout.network.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A network of masternodes in virtual time: they restart, handshake, decide blocks while enough of them are together,
 * and answer for their status. What an image's nodes do is set by its revision. Where several people have masternodes, the name of
 * each begins with its owner and a slash, which no node tells.
 */
public final class FakeNetwork {
    private static final Duration COMMIT = Duration.ofMillis(100);
    private static final int CATCH_UP_BLOCKS = 20;

    final FakeSeats seats = new FakeSeats();
    private final Map<String, FakeNode> nodes = new LinkedHashMap<>();
    private final Map<String, FakeNode> removed = new LinkedHashMap<>();
    private final Map<String, Behaviour> behaviours = new LinkedHashMap<>();
    private final Set<String> missingImages = new TreeSet<>();
    private final Map<String, String> versions = new LinkedHashMap<>();
    private final Set<String> members = new TreeSet<>();
    private final Map<String, Boolean> changes = new LinkedHashMap<>();
    private final Map<String, RegistrationBlocker> obstacles = new LinkedHashMap<>();
    private final Duration interval;
    private final Instant genesis;
    private boolean admits;
    private boolean asks;
    private long withoutQuorum;
    private Instant now;
    private long height;
    private long missed;
    private Duration clockError = Duration.ZERO;

    public FakeNetwork(Instant start, Duration interval) {
        this.interval = interval;
        genesis = start;
        now = start;
    }

    /** A masternode of the genesis. */
    public void add(String name, String pool, Tier tier, Optional<String> zone) {
        prepare(name, pool, tier, zone);
        admit(name);
    }

    /** The genesis counts it. */
    public void admit(String name) {
        members.add(name);
    }

    /** What the platform makes ready before anything runs there; done again it changes nothing. */
    public void prepare(String name, String pool, Tier tier, Optional<String> zone) {
        removed.remove(name);
        nodes.putIfAbsent(name, new FakeNode(name, pool, tier, zone));
    }

    /** The identity that a masternode has of its key, where the platform makes keys. */
    public void identify(String name, String nodeId) {
        node(name).nodeId = nodeId;
    }

    /** The chain and the platform let masternodes join and leave. */
    public void admitMasternodes() {
        admits = true;
    }

    public boolean admitsMasternodes() {
        return admits;
    }

    /** Masternodes that are told to stop ask the others, and go when the chain can spare them. */
    public void askBeforeStopping() {
        asks = true;
    }

    /** Counts the time without a quorum anew. */
    void forgetMissing() {
        withoutQuorum = 0;
    }

    /** How many steps of time passed without a quorum. */
    public long stepsWithoutQuorum() {
        return withoutQuorum;
    }

    /** The next block that is free for it changes the masternodes, unless something keeps the platform from it. */
    public void change(String name, boolean joins) {
        if (!obstacles.containsKey(name)) {
            changes.put(name, joins);
        }
    }

    /** The coins that keep a masternode from being registered; empty text for none. */
    public void obstruct(String name, String sentence) {
        obstacles.put(name, new RegistrationBlocker(true, sentence));
        if (sentence.isEmpty()) {
            obstacles.remove(name);
        }
    }

    /** Of a masternode that is removed nothing stays but its key, by which the platform knows it. */
    public void remove(String name) {
        FakeNode node = node(name);
        nodes.remove(name);
        removed.put(name, new FakeNode(name, node.pool, node.tier, node.zone));
    }

    public boolean isMember(String name) {
        return members.contains(name);
    }

    /** What the nodes of a revision do. */
    public void define(Revision revision, Behaviour behaviour) {
        behaviours.put(revision.id(), behaviour);
        versions.put(revision.id(), revision.version());
    }

    /** The clocks of the masternodes are ahead by so much. */
    void skewClocks(Duration ahead) {
        clockError = ahead;
    }

    public Instant now() {
        return now;
    }

    public long height() {
        return height;
    }

    public long missedSlots() {
        return missed;
    }

    public Quorum quorum() {
        return new Quorum(members.size());
    }

    public List<String> names() {
        return List.copyOf(nodes.keySet());
    }

    /** Stamps and restarts a masternode, as a platform does. */
    public void assign(String name, String revision) {
        assign(name, revision, false);
    }

    /** The same; one that the chain needs waits, unless it is to stop at once. */
    void assign(String name, String revision, boolean atOnce) {
        FakeNode node = node(name);
        node.assigned = revision;
        node.restarts = 0;
        boolean isNeeded = node.needed || (asks && isLive(name));
        node.waitsToStop = isNeeded && !atOnce;
        if (!node.waitsToStop) {
            begin(node);
        }
    }

    /** From here on the chain cannot spare the masternode, or can again. */
    void need(String name, boolean needed) {
        FakeNode node = node(name);
        node.needed = needed;
        if (node.waitsToStop && !needed) {
            begin(node);
        }
    }

    /** People want it to restart as it is. */
    public void wantRestart(String name) {
        node(name).restartWanted = true;
    }

    /** In this pool these revisions run alike. */
    public void runAlike(String pool, Set<String> revisions) {
        nodes.values().stream()
                .filter(node -> node.pool.equals(pool))
                .forEach(node -> node.alike = revisions);
    }

    /** How often the masternode was started. */
    public int starts(String name) {
        return node(name).instances;
    }

    public void stop(String name) {
        node(name).stopped = true;
    }

    public void start(String name) {
        begin(node(name));
    }

    /** A platform keeps those stopped that sleep, and runs them again as they were. */
    void sleep(Predicate<String> isAsleep) {
        for (FakeNode node : nodes.values()) {
            if (isAsleep.test(node.name)) {
                node.asleep |= !node.stopped;
                node.stopped = true;
            } else if (node.asleep) {
                node.asleep = false;
                begin(node);
            }
        }
    }

    /** The operator does not reach the masternode, the others do. */
    public void hide(String name, boolean hidden) {
        node(name).hidden = hidden;
    }

    /** The host of a masternode is gone until it is repaired; nothing starts there. */
    public void breakHost(String name, boolean broken) {
        FakeNode node = node(name);
        node.hostBroken = broken;
        node.upAt = now.plus(FakeNode.START_TIME);
    }

    public boolean isBroken(String name) {
        return node(name).hostBroken;
    }

    /** No registry has the image of this revision. */
    public void loseImage(Revision revision) {
        missingImages.add(revision.id());
    }

    public String revisionOf(String name) {
        return node(name).running;
    }

    /** Lets time pass, in small steps. */
    public void advance(Duration time) {
        Instant end = now.plus(time);
        while (now.isBefore(end)) {
            now = now.plusMillis(100);
            nodes.values().forEach(this::crash);
            nodes.values().stream()
                    .filter(node -> node.isSynced(now))
                    .forEach(node -> node.height = height);
            decideBlocks();
            letOneGo();
            withoutQuorum += voters().isEmpty() ? 1 : 0;
        }
    }

    /** One goes at a time; where no blocks come, nobody is asked. */
    private void letOneGo() {
        int live = live();
        if (asks && (live == 0 || live > quorum().votes())) {
            nodes.values().stream()
                    .filter(node -> node.waitsToStop && !node.needed)
                    .findFirst()
                    .ifPresent(this::begin);
        }
    }

    /** What the platform of one owner sees. */
    public Observation observeThoseOf(String owner) {
        Map<String, String> ids = new LinkedHashMap<>();
        List<Masternode> own = new ArrayList<>();
        known().filter(node ->
                        node.name.startsWith(owner) && node.name.indexOf('/', owner.length()) < 0)
                .forEach(node -> {
                    ids.put(node.ownName(), node.nodeId);
                    own.add(masternode(node));
                });
        return new Observation(own, new RegistrationState(ids, obstacles, admits), now);
    }

    /** How many masternodes can decide a block together now. */
    public int live() {
        return voters().size();
    }

    /** Whether this masternode is one of those. */
    public boolean isLive(String name) {
        return voters().contains(node(name));
    }

    /** What a platform sees. */
    public Observation observe() {
        return observeThoseOf("");
    }

    private Stream<FakeNode> known() {
        return Stream.concat(nodes.values().stream(), removed.values().stream());
    }

    /** What a platform sees of one masternode. */
    public Masternode observe(String name) {
        return masternode(node(name));
    }

    private void begin(FakeNode node) {
        node.start(now);
        node.imageMissing = missingImages.contains(node.running);
        node.behaviour = behaviours.getOrDefault(node.running, Behaviour.GOOD);
        node.version = versions.getOrDefault(node.running, "");
    }

    private void crash(FakeNode node) {
        if (!node.stopped && node.isCrashing() && node.isUp(now)) {
            node.restarts++;
            node.upAt = now.plus(FakeNode.BACK_OFF);
        }
    }

    private void decideBlocks() {
        for (int i = 0; i < CATCH_UP_BLOCKS; i++) {
            Instant slot = genesis.plus(interval.multipliedBy(height + 1));
            List<FakeNode> voters = voters();
            if (now.plus(clockError).isBefore(slot.plus(COMMIT))
                    || voters.size() < quorum().votes()) {
                return;
            }
            height++;
            changeOne();
            boolean late = now.isAfter(slot.plus(interval));
            missed += late ? 1 : 0;
            for (FakeNode voter : voters) {
                voter.height = height;
                voter.missedSlots += late ? 1 : 0;
                voter.lastSigned =
                        voter.behaviour == Behaviour.NEVER_SIGNS ? voter.lastSigned : height;
            }
        }
    }

    /** The voters take the seat of a silent one. */
    void unseat(String name) {
        members.remove(name);
        seats.standbys.add(name);
        seats.unseated.add(name);
    }

    private void changeOne() {
        seats.takeNext(members, name -> node(name).isSynced(now)).ifPresent(members::add);
        changes.entrySet().stream()
                .findFirst()
                .ifPresent(change -> {
                    if (change.getValue()) {
                        (seats.byMotion ? seats.standbys : members).add(change.getKey());
                    } else if (seats.stalled && isMember(change.getKey())) {
                        seats.departing.add(change.getKey());
                        return;
                    } else {
                        members.remove(change.getKey());
                        seats.departing.remove(change.getKey());
                        seats.standbys.remove(change.getKey());
                    }
                    changes.remove(change.getKey());
                });
    }

    private List<FakeNode> voters() {
        List<FakeNode> synced =
                nodes.values().stream()
                        .filter(node -> isMember(node.name) && node.isSynced(now))
                        .toList();
        return synced.size() >= quorum().votes() ? synced : List.of();
    }

    private FakeNode node(String name) {
        return Optional.ofNullable(nodes.get(name)).orElseThrow();
    }

    private Masternode masternode(FakeNode node) {
        return new FakeLook(
                        nodes.values(), members, seats, quorum().votes(), genesis, interval, now)
                .masternode(node);
    }
}
