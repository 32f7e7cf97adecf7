package io.timecoin.tools.simulation;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Lists the simulator's scenarios. Each is a script of faults and expectations that a seed varies. */
enum Scenario {
    EVERY_SLOT,
    ONE_NODE_BEHIND,
    NETWORK_BEHIND_SCHEDULE,
    SOME_AHEAD_SOME_BEHIND,
    LEADER_SILENT,
    NO_QUORUM,
    MAJORITY_RESTART,
    ALL_RESTART_AFTER_OUTAGE,
    ROLLING_UPGRADE,
    WIDEST_WAVES,
    KILL_AT_EVERY_PERSIST_POINT,
    RETURN_AFTER_A_THOUSAND_BLOCKS,
    RETURN_AFTER_TEN_THOUSAND_BLOCKS,
    TRUSTED_HEIGHT,
    BACKFILL,
    BACKFILL_FROM_NOBODY,
    BACKFILL_OF_FEW,
    LOST_DISK,
    RESET_BLOCKS,
    SLOW_DISK,
    FULL_DISK,
    MINORITY_PARTITION,
    EVEN_PARTITION,
    STRANGERS,
    WRONG_CLOCK,
    CLOCK_PUT_RIGHT,
    HUNDRED_MASTERNODES,
    LEADER_EQUIVOCATES,
    LIES_TO_A_NODE_THAT_SYNCS,
    TWO_PROCESSES_WITH_ONE_KEY,
    RANDOM_FAULTS,
    RANDOM_FAULTS_AND_LIES,
    EVERY_PAYMENT,
    DOUBLE_SPENDS,
    PAYMENTS_OF_ALL_SIZES,
    FULL_BLOCK,
    BLOCK_ON_SLOW_LINKS,
    LONG_CHAIN,
    LONG_CHAINS_AFTER_AN_UPGRADE,
    GROW_AND_SHRINK,
    MASTERNODES_COME_AND_GO,
    ALL_TOLD_TO_STOP,
    STOPS_AND_FAULTS,
    RULES_MOVE_ON,
    ABSENT_OWNER,
    REGISTRATION_FLOOD,
    LOST_AMID_REGISTRATIONS,
    SEVEN_SHRINK_TO_FOUR,
    ISOLATED_BESIDE_A_LIAR,
    STAGGERED_WAKING,
    EIGHT_DAYS,
    ONE_DOWN_ONE_LEAVING,
    TWO_DOWN_ONE_LEAVING,
    TWO_LEAVING_AT_ONCE,
    NEWCOMER_HANDS_LOCKS_ON,
    OMITTED_MOTION,
    ACTIVATION_WITH_QUEUE,
    TWO_JOIN_FOUR,
    SEATS_COME_AND_GO,
    ADDRESSES_CHANGE,
    ROLLOUT,
    ROLLOUT_OF_HUNDRED,
    IMAGE_WITHOUT_APPROVALS,
    STOPPAGE_IS_REPORTED,
    RECOVERY_OF_TWO_LOCKS,
    RECOVERY_REMOVES_SURVIVOR,
    RECOVERY_OF_SPLIT_COIN,
    SURVIVOR_DIES,
    CERTIFICATE_OF_ONE_SURVIVOR,
    LOST_VOTERS_RETURN,
    BOTH_HALVES_RECOVER,
    RECOVERY_AT_ANY_MOMENT,
    MIRROR_AFTER_REWIND,
    FULL_NODE_AFTER_REWIND,
    ASYNCHRONOUS,
    SLOWDOWN_ENDS,
    CROWDED_START,
    WORK_GROWS_WITH_THE_VOTERS,
    FALSE_LOCK_REPORTS,
    REPORT_FLOOD,
    GENERATED;

    /** Runs the scenario to completion. */
    void run(Simulation simulation) {
        switch (this) {
            case EVERY_SLOT -> Outages.everySlot(simulation);
            case ONE_NODE_BEHIND -> Outages.oneNodeBehind(simulation);
            case NETWORK_BEHIND_SCHEDULE -> Outages.networkBehindSchedule(simulation);
            case SOME_AHEAD_SOME_BEHIND -> Outages.someAheadSomeBehind(simulation);
            case LEADER_SILENT -> Outages.leaderSilent(simulation);
            case NO_QUORUM -> Outages.noQuorum(simulation);
            case MAJORITY_RESTART -> Outages.majorityRestart(simulation);
            case ALL_RESTART_AFTER_OUTAGE -> Outages.allRestartAfterOutage(simulation);
            case ROLLING_UPGRADE -> Outages.rollingUpgrade(simulation);
            case WIDEST_WAVES -> Maintenance.widestWaves(simulation);
            case KILL_AT_EVERY_PERSIST_POINT -> Outages.killAtEveryPersistPoint(simulation);
            case RETURN_AFTER_A_THOUSAND_BLOCKS -> LongAbsences.returnAfter(simulation, 1_000);
            case RETURN_AFTER_TEN_THOUSAND_BLOCKS -> LongAbsences.returnAfter(simulation, 10_000);
            case RESET_BLOCKS -> LongAbsences.resetBlocks(simulation);
            case LOST_DISK -> LongAbsences.lostDisk(simulation);
            case TRUSTED_HEIGHT -> Beginnings.trustedHeight(simulation);
            case BACKFILL -> Beginnings.backfill(simulation);
            case BACKFILL_FROM_NOBODY -> Beginnings.backfillFromNobody(simulation);
            case BACKFILL_OF_FEW -> Beginnings.backfillOfFew(simulation);
            case FULL_DISK -> Environment.fullDisk(simulation);
            case SLOW_DISK -> Environment.slowDisk(simulation);
            case MINORITY_PARTITION -> Environment.minorityPartition(simulation);
            case EVEN_PARTITION -> Environment.evenPartition(simulation);
            case STRANGERS -> Environment.strangers(simulation);
            case WRONG_CLOCK -> Environment.wrongClock(simulation);
            case CLOCK_PUT_RIGHT -> Environment.clockPutRight(simulation);
            case HUNDRED_MASTERNODES -> Crowds.hundredMasternodes(simulation);
            case LEADER_EQUIVOCATES -> Adversaries.leaderEquivocates(simulation);
            case LIES_TO_A_NODE_THAT_SYNCS -> Adversaries.liesToANodeThatSyncs(simulation);
            case TWO_PROCESSES_WITH_ONE_KEY -> Adversaries.twoProcessesWithOneKey(simulation);
            case RANDOM_FAULTS -> RandomFaults.honest(simulation);
            case RANDOM_FAULTS_AND_LIES -> RandomFaults.withLiars(simulation);
            case EVERY_PAYMENT -> Payments.everyPayment(simulation);
            case DOUBLE_SPENDS -> Payments.doubleSpends(simulation);
            case PAYMENTS_OF_ALL_SIZES -> Capacity.allSizes(simulation);
            case FULL_BLOCK -> Capacity.fullBlock(simulation, 1);
            case BLOCK_ON_SLOW_LINKS -> Capacity.fullBlock(simulation, 10);
            case LONG_CHAIN -> Capacity.longChain(simulation);
            case LONG_CHAINS_AFTER_AN_UPGRADE -> Capacity.longChainsAfterAnUpgrade(simulation);
            case GROW_AND_SHRINK -> Changes.growAndShrink(simulation);
            case MASTERNODES_COME_AND_GO -> Changes.comeAndGo(simulation);
            case ALL_TOLD_TO_STOP -> Maintenance.allAtOnce(simulation);
            case STOPS_AND_FAULTS -> Maintenance.withFaults(simulation);
            case RULES_MOVE_ON -> NewRules.moveOn(simulation);
            case ABSENT_OWNER -> NewRules.absentOwner(simulation);
            case REGISTRATION_FLOOD -> Newcomers.flood(simulation);
            case LOST_AMID_REGISTRATIONS -> Silences.lostAmidRegistrations(simulation);
            case SEVEN_SHRINK_TO_FOUR -> Silences.shrinkToFour(simulation);
            case ISOLATED_BESIDE_A_LIAR -> Silences.isolatedBesideALiar(simulation);
            case STAGGERED_WAKING -> Silences.staggeredWaking(simulation);
            case EIGHT_DAYS -> Silences.eightDays(simulation);
            case ONE_DOWN_ONE_LEAVING -> Leavers.oneDownOneLeaving(simulation);
            case TWO_DOWN_ONE_LEAVING -> Leavers.twoDownOneLeaving(simulation);
            case TWO_LEAVING_AT_ONCE -> Leavers.twoLeavingAtOnce(simulation);
            case NEWCOMER_HANDS_LOCKS_ON -> Leavers.newcomerHandsLocksOn(simulation);
            case OMITTED_MOTION -> Newcomers.omittedMotion(simulation);
            case ACTIVATION_WITH_QUEUE -> Newcomers.activationWithQueue(simulation);
            case TWO_JOIN_FOUR -> Newcomers.twoJoinFour(simulation);
            case SEATS_COME_AND_GO -> Changes.seatsComeAndGo(simulation);
            case ADDRESSES_CHANGE -> Environment.addressesChange(simulation);
            case ROLLOUT -> Rollouts.healthyImage(simulation);
            case ROLLOUT_OF_HUNDRED -> Rollouts.hundredMasternodes(simulation);
            case IMAGE_WITHOUT_APPROVALS -> Rollouts.imageWithoutApprovals(simulation);
            case STOPPAGE_IS_REPORTED -> Stoppage.any(simulation);
            case RECOVERY_OF_TWO_LOCKS -> LostQuorums.lockedInDifferentRounds(simulation);
            case RECOVERY_REMOVES_SURVIVOR -> LostQuorums.lockedBlockRemovesSurvivor(simulation);
            case RECOVERY_OF_SPLIT_COIN -> RecoveredPayments.splitCoin(simulation);
            case SURVIVOR_DIES -> LostQuorums.survivorDies(simulation);
            case CERTIFICATE_OF_ONE_SURVIVOR ->
                    RecoveredPayments.certificateOfOneSurvivor(simulation);
            case LOST_VOTERS_RETURN -> LostQuorums.lostVotersReturn(simulation);
            case BOTH_HALVES_RECOVER -> LostQuorums.bothHalvesRecover(simulation);
            case RECOVERY_AT_ANY_MOMENT -> RecoveredPayments.atAnyMoment(simulation);
            case ASYNCHRONOUS -> RandomFaults.asynchronous(simulation);
            case SLOWDOWN_ENDS -> Overload.slowdownEnds(simulation);
            case CROWDED_START -> Overload.crowdedStart(simulation);
            case WORK_GROWS_WITH_THE_VOTERS -> Overload.workGrowsWithTheVoters(simulation);
            case FALSE_LOCK_REPORTS -> Overload.falseLockReports(simulation);
            case MIRROR_AFTER_REWIND -> Rewinds.mirrorReturns(simulation);
            case FULL_NODE_AFTER_REWIND -> Rewinds.fullNodeReturns(simulation);
            case REPORT_FLOOD -> Overload.reportFlood(simulation);
            case GENERATED -> Generated.run(simulation);
        }
    }

    /** Whether the scenario is so expensive that a repeating run executes it only once. */
    boolean isLarge() {
        return this == HUNDRED_MASTERNODES
                || this == ROLLOUT_OF_HUNDRED
                || this == FULL_BLOCK
                || this == REPORT_FLOOD
                || this == RETURN_AFTER_TEN_THOUSAND_BLOCKS;
    }

    /** Returns the scenario's command-line name. */
    String commandName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Finds a scenario by its command-line name. */
    static Optional<Scenario> named(String name) {
        return Arrays.stream(values())
                .filter(scenario -> scenario.commandName().equals(name))
                .findFirst();
    }
}
