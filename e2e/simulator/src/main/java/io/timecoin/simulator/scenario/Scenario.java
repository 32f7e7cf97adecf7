package io.timecoin.simulator.scenario;

import io.timecoin.simulator.check.Simulation;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Lists the simulator's scenarios. Each is a script of faults and expectations that a seed varies. */
public enum Scenario {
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
    public void run(Simulation simulation) {
        switch (this) {
            case EVERY_SLOT -> OutageScenarios.everySlot(simulation);
            case ONE_NODE_BEHIND -> OutageScenarios.oneNodeBehind(simulation);
            case NETWORK_BEHIND_SCHEDULE -> OutageScenarios.networkBehindSchedule(simulation);
            case SOME_AHEAD_SOME_BEHIND -> OutageScenarios.someAheadSomeBehind(simulation);
            case LEADER_SILENT -> OutageScenarios.leaderSilent(simulation);
            case NO_QUORUM -> OutageScenarios.noQuorum(simulation);
            case MAJORITY_RESTART -> OutageScenarios.majorityRestart(simulation);
            case ALL_RESTART_AFTER_OUTAGE -> OutageScenarios.allRestartAfterOutage(simulation);
            case ROLLING_UPGRADE -> OutageScenarios.rollingUpgrade(simulation);
            case WIDEST_WAVES -> ShutdownScenarios.widestWaves(simulation);
            case KILL_AT_EVERY_PERSIST_POINT -> OutageScenarios.killAtEveryPersistPoint(simulation);
            case RETURN_AFTER_A_THOUSAND_BLOCKS -> ResyncScenarios.returnAfter(simulation, 1_000);
            case RETURN_AFTER_TEN_THOUSAND_BLOCKS ->
                    ResyncScenarios.returnAfter(simulation, 10_000);
            case RESET_BLOCKS -> ResyncScenarios.resetBlocks(simulation);
            case LOST_DISK -> ResyncScenarios.lostDisk(simulation);
            case TRUSTED_HEIGHT -> BootstrapScenarios.trustedHeight(simulation);
            case BACKFILL -> BootstrapScenarios.backfill(simulation);
            case BACKFILL_FROM_NOBODY -> BootstrapScenarios.backfillWithAllPruned(simulation);
            case BACKFILL_OF_FEW -> BootstrapScenarios.limitedBackfill(simulation);
            case FULL_DISK -> InfrastructureScenarios.fullDisk(simulation);
            case SLOW_DISK -> InfrastructureScenarios.slowDisk(simulation);
            case MINORITY_PARTITION -> InfrastructureScenarios.minorityPartition(simulation);
            case EVEN_PARTITION -> InfrastructureScenarios.evenPartition(simulation);
            case STRANGERS -> InfrastructureScenarios.disconnectedPair(simulation);
            case WRONG_CLOCK -> InfrastructureScenarios.clockSkew(simulation);
            case CLOCK_PUT_RIGHT -> InfrastructureScenarios.clockCorrected(simulation);
            case HUNDRED_MASTERNODES -> LargeNetworkScenarios.hundredMasternodes(simulation);
            case LEADER_EQUIVOCATES -> ByzantineScenarios.leaderEquivocates(simulation);
            case LIES_TO_A_NODE_THAT_SYNCS -> ByzantineScenarios.byzantineSyncPeer(simulation);
            case TWO_PROCESSES_WITH_ONE_KEY -> ByzantineScenarios.duplicateKey(simulation);
            case RANDOM_FAULTS -> RandomFaultScenarios.honest(simulation);
            case RANDOM_FAULTS_AND_LIES -> RandomFaultScenarios.withByzantineNodes(simulation);
            case EVERY_PAYMENT -> PaymentScenarios.everyPayment(simulation);
            case DOUBLE_SPENDS -> PaymentScenarios.doubleSpends(simulation);
            case PAYMENTS_OF_ALL_SIZES -> CapacityScenarios.allSizes(simulation);
            case FULL_BLOCK -> CapacityScenarios.fullBlock(simulation, 1);
            case BLOCK_ON_SLOW_LINKS -> CapacityScenarios.fullBlock(simulation, 10);
            case LONG_CHAIN -> CapacityScenarios.longChain(simulation);
            case LONG_CHAINS_AFTER_AN_UPGRADE ->
                    CapacityScenarios.longChainsAfterAnUpgrade(simulation);
            case GROW_AND_SHRINK -> MembershipScenarios.growAndShrink(simulation);
            case MASTERNODES_COME_AND_GO -> MembershipScenarios.churn(simulation);
            case ALL_TOLD_TO_STOP -> ShutdownScenarios.allAtOnce(simulation);
            case STOPS_AND_FAULTS -> ShutdownScenarios.withFaults(simulation);
            case RULES_MOVE_ON -> ProtocolUpgradeScenarios.activation(simulation);
            case ABSENT_OWNER -> ProtocolUpgradeScenarios.absentOwner(simulation);
            case REGISTRATION_FLOOD -> RegistrationScenarios.flood(simulation);
            case LOST_AMID_REGISTRATIONS -> UnseatingScenarios.lostAmidRegistrations(simulation);
            case SEVEN_SHRINK_TO_FOUR -> UnseatingScenarios.shrinkToFour(simulation);
            case ISOLATED_BESIDE_A_LIAR ->
                    UnseatingScenarios.isolatedWithByzantineVoter(simulation);
            case STAGGERED_WAKING -> UnseatingScenarios.staggeredResume(simulation);
            case EIGHT_DAYS -> UnseatingScenarios.eightDays(simulation);
            case ONE_DOWN_ONE_LEAVING -> DepartureScenarios.oneDownOneLeaving(simulation);
            case TWO_DOWN_ONE_LEAVING -> DepartureScenarios.twoDownOneLeaving(simulation);
            case TWO_LEAVING_AT_ONCE -> DepartureScenarios.twoLeavingAtOnce(simulation);
            case NEWCOMER_HANDS_LOCKS_ON -> DepartureScenarios.newcomerForwardsLocks(simulation);
            case OMITTED_MOTION -> RegistrationScenarios.omittedMotion(simulation);
            case ACTIVATION_WITH_QUEUE -> RegistrationScenarios.activationWithQueue(simulation);
            case TWO_JOIN_FOUR -> RegistrationScenarios.twoJoinFour(simulation);
            case SEATS_COME_AND_GO -> MembershipScenarios.seatChurn(simulation);
            case ADDRESSES_CHANGE -> InfrastructureScenarios.addressesChange(simulation);
            case ROLLOUT -> RolloutCoreScenarios.healthyImage(simulation);
            case ROLLOUT_OF_HUNDRED -> RolloutCoreScenarios.hundredMasternodes(simulation);
            case IMAGE_WITHOUT_APPROVALS -> RolloutCoreScenarios.imageWithoutApprovals(simulation);
            case STOPPAGE_IS_REPORTED -> HaltScenario.any(simulation);
            case RECOVERY_OF_TWO_LOCKS -> QuorumLossScenarios.lockedInDifferentRounds(simulation);
            case RECOVERY_REMOVES_SURVIVOR ->
                    QuorumLossScenarios.lockedBlockRemovesSurvivor(simulation);
            case RECOVERY_OF_SPLIT_COIN -> PaymentRecoveryScenarios.splitCoin(simulation);
            case SURVIVOR_DIES -> QuorumLossScenarios.survivorCrashes(simulation);
            case CERTIFICATE_OF_ONE_SURVIVOR ->
                    PaymentRecoveryScenarios.certificateOfOneSurvivor(simulation);
            case LOST_VOTERS_RETURN -> QuorumLossScenarios.lostVotersReturn(simulation);
            case BOTH_HALVES_RECOVER -> QuorumLossScenarios.bothHalvesRecover(simulation);
            case RECOVERY_AT_ANY_MOMENT -> PaymentRecoveryScenarios.atAnyMoment(simulation);
            case ASYNCHRONOUS -> RandomFaultScenarios.asynchronous(simulation);
            case SLOWDOWN_ENDS -> OverloadScenarios.slowdownEnds(simulation);
            case CROWDED_START -> OverloadScenarios.crowdedStart(simulation);
            case WORK_GROWS_WITH_THE_VOTERS -> OverloadScenarios.workGrowsWithTheVoters(simulation);
            case FALSE_LOCK_REPORTS -> OverloadScenarios.falseLockReports(simulation);
            case MIRROR_AFTER_REWIND -> RewindScenarios.mirrorReturns(simulation);
            case FULL_NODE_AFTER_REWIND -> RewindScenarios.fullNodeReturns(simulation);
            case REPORT_FLOOD -> OverloadScenarios.reportFlood(simulation);
            case GENERATED -> GeneratedScenario.run(simulation);
        }
    }

    /** Whether the scenario is so expensive that a repeating run executes it only once. */
    public boolean isLarge() {
        return this == HUNDRED_MASTERNODES
                || this == ROLLOUT_OF_HUNDRED
                || this == FULL_BLOCK
                || this == REPORT_FLOOD
                || this == RETURN_AFTER_TEN_THOUSAND_BLOCKS;
    }

    /** Returns the scenario's command-line name. */
    public String commandName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Finds a scenario by its command-line name. */
    public static Optional<Scenario> named(String name) {
        return Arrays.stream(values())
                .filter(scenario -> scenario.commandName().equals(name))
                .findFirst();
    }
}
