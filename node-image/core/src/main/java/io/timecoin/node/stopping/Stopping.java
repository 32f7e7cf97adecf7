package io.timecoin.node.stopping;

import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.StopMessage.AskToStop;
import io.timecoin.node.wire.StopMessage.Goodbye;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import io.timecoin.node.wire.StopMessage.StopWithdrawn;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Delays the shutdown of a masternode until the others can keep a quorum without it (consensus.md, Stopping). It is a
 * state machine without a clock or I/O. Every node runs one, because it also answers the requests of others.
 */
public final class Stopping {
    /** The lifetime of a request. A node never stops on the answers to an older one. */
    static final Duration QUESTION = Duration.ofSeconds(2);

    /**
     * The lifetime of a grant that is not released, so that a crashed holder does not block others. It is longer than
     * two requests, so that no earlier answer to another masternode is still in use when it expires.
     */
    static final Duration YES = Duration.ofSeconds(5);

    /** How long a stopped node is listed as gone. Longer than a request, which it may have answered with "stays". */
    static final Duration GONE = Duration.ofSeconds(3);

    /** After waiting this long for a quorum without it, a masternode may stop between two blocks. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Enough time for a masternode to restart before the next block. */
    public static final Duration BETWEEN_BLOCKS = Duration.ofMinutes(1);

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(500);

    /** The retry jitter per voter, so that concurrent requests do not collide repeatedly. */
    private static final Duration PAUSE_OF_EACH = Duration.ofMillis(150);

    private static final int PAUSE_STEPS = 1024;

    private final PublicKey own;
    private final Consent consent = new Consent();
    private final SortedMap<PublicKey, WaitingMember> waiting = new TreeMap<>();
    private final Step<StopEffect> step = new Step<>();
    private Optional<Question> question = Optional.empty();
    private Optional<WaitingMember> ownWait = Optional.empty();
    private boolean stopped;
    private boolean impatient;
    private long asked;

    /** Creates the coordinator for a node's key, which need not be a masternode's. */
    public Stopping(PublicKey own) {
        this.own = own;
    }

    /** Handles one event at the given time and returns the effects to perform, in order. */
    public List<StopEffect> step(StopEvent event, Surroundings around, Instant now) {
        step.begin(now);
        if (!stopped) {
            take(event, around);
        }
        return step.end();
    }

    /** Returns the masternodes known to be waiting to shut down, including this one. */
    public Collection<WaitingMember> waiting() {
        return Stream.concat(ownWait.stream(), waiting.values().stream()).toList();
    }

    private void take(StopEvent event, Surroundings around) {
        switch (event) {
            case StopEvent.Started() -> arm(new StopTimer.YesForgotten(), YES);
            case StopEvent.Told(Duration grace) -> told(grace, around);
            case StopEvent.Received(PublicKey from, StopMessage message) ->
                    received(from, message, around);
            case StopEvent.Probed(PublicKey member, boolean keepsUp) ->
                    received(member, new StopAnswer(asked, false, keepsUp, List.of()), around);
            case StopEvent.Disconnected(PublicKey peer) -> {
                waiting.remove(peer);
                question.ifPresent(open -> open.addGone(List.of(peer)));
                decide(around);
            }
            case StopEvent.TimerFired(StopTimer timer) -> timerFired(timer, around);
        }
    }

    private void told(Duration grace, Surroundings around) {
        if (!grace.isPositive()) {
            stop(StopReason.NOW, around);
        } else if (ownWait.isEmpty()) {
            ownWait = Optional.of(new WaitingMember(own, step.now(), 0));
            arm(new StopTimer.GraceEnds(), grace);
            arm(new StopTimer.PatienceEnds(), PATIENCE);
            ask(around);
        }
    }

    private void timerFired(StopTimer timer, Surroundings around) {
        switch (timer) {
            case StopTimer.YesForgotten() -> consent.forgetEarlierStart();
            case StopTimer.YesEnds() -> consent.end();
            case StopTimer.GoodbyeKnown(PublicKey member) -> consent.goodbyeKnown(member);
            case StopTimer.QuestionEnds() -> {
                question.ifPresent(Question::end);
                decide(around);
            }
            case StopTimer.AskAgain() -> ask(around);
            case StopTimer.PatienceEnds() -> impatient = true;
            case StopTimer.GraceEnds() -> stop(StopReason.OUT_OF_TIME, around);
        }
    }

    private void ask(Surroundings around) {
        if (!around.isNeeded() || !around.canSpareAnybody()) {
            stop(StopReason.NOT_NEEDED, around);
            return;
        }
        asked++;
        boolean ownYes = agree(own, asked);
        int needed = needed(around);
        question = Optional.of(new Question(asked, needed, around, ownYes));
        send(around, new AskToStop(asked, needed, ownWait.map(WaitingMember::lacking).orElse(0)));
        if (!around.unaware().isEmpty()) {
            step.add(new StopEffect.Probe(List.copyOf(around.unaware())));
        }
        arm(new StopTimer.QuestionEnds(), QUESTION);
        decide(around);
    }

    /** Returns how many voters must stay: a quorum, or one less after a long wait if a restart fits between blocks. */
    private int needed(Surroundings around) {
        int quorum = around.members().quorum();
        boolean fitsBetween = around.untilNextBlock().compareTo(BETWEEN_BLOCKS) >= 0;
        return impatient && fitsBetween ? quorum - 1 : quorum;
    }

    private void decide(Surroundings around) {
        question.map(Question::outcome)
                .ifPresent(outcome -> {
                    switch (outcome) {
                        case GRANTED -> stop(StopReason.SPARED, around);
                        case REFUSED -> withdraw(around);
                        case OPEN -> {}
                    }
                });
    }

    private void withdraw(Surroundings around) {
        Question refused = question.orElseThrow();
        question = Optional.empty();
        consent.takeBack(own, refused.number());
        send(around, new StopWithdrawn(refused.number()));
        arm(new StopTimer.AskAgain(), pause(refused.number(), around.members().size()));
        WaitingMember before = ownWait.orElseThrow();
        ownWait = Optional.of(new WaitingMember(own, before.since(), refused.lacking()));
        if (refused.number() == 1) {
            step.add(new StopEffect.Wait(refused.lacking()));
        }
    }

    /** Returns a retry delay that differs for each masternode and request. */
    private Duration pause(long number, int members) {
        Bytes seed = Sha256.hash(own.bytes(), LittleEndian.u64(number)).bytes();
        long part = Long.remainderUnsigned(LittleEndian.readU64(seed, 0), PAUSE_STEPS);
        return SHORTEST_PAUSE.plus(
                PAUSE_OF_EACH.multipliedBy(members).multipliedBy(part).dividedBy(PAUSE_STEPS));
    }

    private void stop(StopReason reason, Surroundings around) {
        stopped = true;
        question = Optional.empty();
        send(around, new Goodbye());
        step.add(new StopEffect.Stop(reason));
    }

    private void received(PublicKey from, StopMessage message, Surroundings around) {
        if (!around.members().contains(from)) {
            return;
        }
        switch (message) {
            case AskToStop ask -> {
                waiting.merge(
                        from,
                        new WaitingMember(from, step.now(), ask.lacking()),
                        (before, after) ->
                                new WaitingMember(from, before.since(), after.lacking()));
                step.add(new StopEffect.Send(List.of(from), answer(from, ask, around)));
            }
            case StopAnswer answer -> {
                question.ifPresent(open -> open.answered(from, answer));
                decide(around);
            }
            case StopWithdrawn(long number) -> consent.takeBack(from, number);
            case Goodbye() -> {
                waiting.remove(from);
                consent.saidGoodbye(from);
                question.ifPresent(open -> open.addGone(List.of(from)));
                arm(new StopTimer.GoodbyeKnown(from), GONE);
                decide(around);
            }
        }
    }

    private StopAnswer answer(PublicKey from, AskToStop ask, Surroundings around) {
        List<PublicKey> gone =
                consent.gone().stream().filter(member -> !member.equals(from)).toList();
        long others =
                Stream.concat(around.asked().stream(), around.unaware().stream())
                        .filter(member -> !member.equals(from) && !gone.contains(member))
                        .count();
        boolean stays = around.takesPart() && others + 1 >= ask.staying();
        return new StopAnswer(ask.number(), agree(from, ask.number()), stays, gone);
    }

    private boolean agree(PublicKey member, long number) {
        boolean agrees = consent.give(member, number);
        if (agrees) {
            arm(new StopTimer.YesEnds(), YES);
        }
        return agrees;
    }

    private void send(Surroundings around, StopMessage message) {
        if (!around.asked().isEmpty()) {
            step.add(new StopEffect.Send(around.asked(), message));
        }
    }

    private void arm(StopTimer timer, Duration after) {
        step.add(new StopEffect.Arm(timer, after));
    }
}
