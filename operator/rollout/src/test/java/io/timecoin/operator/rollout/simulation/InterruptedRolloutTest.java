package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The operator is killed between any two steps, its writes are lost or conflict with another leader's, and masternodes fail. In every
 * order, no restart breaks the quorum, every good rollout completes and every bad one is rolled back.
 */
@Tag("slow")
class InterruptedRolloutTest {
    private static final Duration PATIENCE = Duration.ofHours(2);

    /** By default, one seed for each size of the network. */
    private static final int SEEDS = Integer.getInteger("simulation.seeds", 8);

    /** A rollout with injected faults, determined by its seed. */
    private static final class Story {
        private final Random random;
        private final Scenario scenario;
        private final Deque<FakeOperator.Read> oldReads = new ArrayDeque<>();
        private final List<Decision> decisions = new ArrayList<>();
        private final boolean failures;

        Story(long seed, TimeNetworkSpec spec, boolean failures) {
            random = new Random(seed);
            scenario = Scenario.running(spec);
            this.failures = failures;
        }

        Story run(Behaviour behaviour, RolloutStep expected) {
            scenario.upgrade("time-node:1.0.1", behaviour);
            String revision = Revision.of(scenario.spec()).id();
            long deadline = PATIENCE.toSeconds();
            while (!hasCome(revision, expected)) {
                assertThat(deadline--).as("seconds left; %s", scenario.status()).isPositive();
                pass(Networks.resource(scenario.spec()));
                disturb();
                scenario.network.advance(Duration.ofMillis(100L * (1 + random.nextInt(20))));
            }
            return this;
        }

        List<String> transcript() {
            return decisions.stream()
                    .map(decision -> decision.actions() + FakeOperator.write(decision.status()))
                    .toList();
        }

        private boolean hasCome(String revision, RolloutStep expected) {
            RolloutStatus rollout = scenario.status().rollout();
            return rollout != null
                    && rollout.revision().equals(revision)
                    && rollout.step() == expected;
        }

        /** One reconcile by a leader that may be stale, or may be killed before it stores or acts. */
        private void pass(TimeNetwork resource) {
            FakeOperator operator = scenario.operator;
            FakeOperator.Read fresh = operator.read();
            oldReads.addLast(fresh);
            if (oldReads.size() > 3) {
                oldReads.removeFirst();
            }
            boolean otherLeader = random.nextInt(5) == 0;
            FakeOperator.Read read = otherLeader ? oldReads.getFirst() : fresh;
            Decision decision = operator.decide(resource, read);
            decisions.add(decision);
            boolean killedBeforeStore = random.nextInt(6) == 0;
            boolean killedBeforeAct = random.nextInt(6) == 0;
            if (!killedBeforeStore && operator.store(read, decision) && !killedBeforeAct) {
                operator.act(read, decision);
            }
        }

        /** At most one masternode fails at a time, and it recovers after a while. */
        private void disturb() {
            if (!failures) {
                return;
            }
            String name = scenario.network.names().getFirst();
            if (random.nextInt(40) == 0) {
                scenario.network.breakHost(name, true);
            } else if (random.nextInt(10) == 0 && scenario.network.isBroken(name)) {
                scenario.network.breakHost(name, false);
            }
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aGoodRolloutCompletes(int seed) {
        Story story = new Story(seed, Networks.gold(3 + seed % 8), false);

        story.run(Behaviour.GOOD, RolloutStep.COMPLETE);

        assertThat(story.scenario.operator.violations()).isEmpty();
        assertThat(story.scenario.network.missedSlots()).isZero();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aGoodRolloutCompletesAlthoughAMasternodeFailsAndComesBack(int seed) {
        Story story = new Story(seed, Networks.gold(7 + seed % 5), true);

        story.run(Behaviour.GOOD, RolloutStep.COMPLETE);

        assertThat(story.scenario.operator.violations()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = Behaviour.class,
            // A lost store is not the image's fault; the PaymentsFinal condition reports it.
            names = {"GOOD", "NEVER_APPROVES"},
            mode = EnumSource.Mode.EXCLUDE)
    void aBadRolloutIsRolledBack(Behaviour behaviour) {
        for (int seed = 0; seed < Math.max(1, SEEDS / 4); seed++) {
            Story story = new Story(seed, Networks.gold(3 + seed % 8), false);

            story.run(behaviour, RolloutStep.ROLLED_BACK);

            assertThat(story.scenario.operator.violations()).isEmpty();
            assertThat(story.scenario.network.missedSlots()).isZero();
            String stable = Revision.of(Networks.gold(3 + seed % 8)).id();
            assertThat(story.scenario.network.names())
                    .allMatch(name -> story.scenario.network.revisionOf(name).equals(stable));
        }
    }

    @Test
    void equalSeedsGiveEqualRuns() {
        Story first =
                new Story(7, Networks.gold(7), true).run(Behaviour.GOOD, RolloutStep.COMPLETE);
        Story second =
                new Story(7, Networks.gold(7), true).run(Behaviour.GOOD, RolloutStep.COMPLETE);

        assertThat(second.transcript()).isEqualTo(first.transcript());
    }
}
