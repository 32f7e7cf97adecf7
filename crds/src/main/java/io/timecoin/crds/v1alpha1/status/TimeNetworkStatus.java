package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a network. */
@ApiBlock
public record TimeNetworkStatus(
        @JsonPropertyDescription("Generation of the spec that this status reflects.") @Nullable Long observedGeneration,
        @JsonPropertyDescription("Phase of the network.") @Nullable Phase phase,
        @JsonPropertyDescription("Version of the last completed rollout, as reported by the nodes.")
                @Nullable String version,
        @JsonPropertyDescription("Image of the last completed rollout.") @Nullable String image,
        @JsonPropertyDescription("Masternode counts.") @Nullable MasternodeCounts masternodes,
        @JsonPropertyDescription("Connections between the masternodes.") @Nullable ConnectionCounts connections,
        @JsonPropertyDescription("State of the chain.") @Nullable ChainStatus chain,
        @JsonPropertyDescription("The rollout in progress, or the last one.") @Nullable RolloutStatus rollout,
        @JsonPropertyDescription("The masternode that is currently joining or leaving.")
                @Nullable ScalingStatus scaling,
        @JsonPropertyDescription("Hibernation state; absent unless the network is hibernating, hibernated or resuming.")
                @Nullable HibernationStatus hibernation,
        @JsonPropertyDescription("Masternodes stopped by spec.hibernate.") List<String> hibernated,
        @JsonPropertyDescription("The repair Job of a hibernated masternode.") @Nullable RepairStatus repair,
        @JsonPropertyDescription("The revision that a rollback returns to.") @Nullable StableRevision stable,
        @JsonPropertyDescription("Waves of the pending change, shown while paused.") List<PlannedWave> plan,
        @JsonPropertyDescription("Other effects of the pending change, as in timenet plan.")
                @Nullable PendingChange pending,
        @JsonPropertyDescription("Revision that failed. It is not retried until the spec changes.")
                @Nullable String failedRevision,
        @JsonPropertyDescription(
                        "True while the operator refuses to create the network. Every field of the spec may then change, also an immutable one.")
                @Nullable Boolean correctable,
        @JsonPropertyDescription("Past rollouts, newest first.") List<RolloutRecord> history,
        @JsonPropertyDescription("Status of each masternode. Above 60, only unhealthy ones are listed.")
                List<MemberStatus> members,
        @JsonPropertyDescription(
                        "Ready, HandshakesHealthy, BlocksAdvancing, PaymentsFinal, VersionsMatch, RolloutComplete, Scaled, Degraded, Settled; Reconciling or Stalled while true; Seated and FaultTolerant on an open chain from rule set 3 on; Hibernated while spec.hibernate names masternodes; DiskSpaceAvailable once nodes report their disks; VolumesMatch and MasternodesSpread on Kubernetes; BackedUp, BackupCurrent, KeysBackedUp and ConsoleAvailable where the spec asks for them; ProtocolUpgradable, VariablesApplied, RewardsSpendable, Monitored and FundingKeyAvailable only while false.")
                List<Condition> conditions,
        @JsonPropertyDescription(
                        "Unspent collateral that a pool's collateralAddress owns, also after its masternode or pool is removed. Lists at most 100 outputs, released ones first.")
                List<CollateralStatus> collateral,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. The running process of each masternode, and of each voter of another owner.")
                List<ProcessStatus> processes) {

    public TimeNetworkStatus {
        hibernated = hibernated == null ? List.of() : List.copyOf(hibernated);
        plan = plan == null ? List.of() : List.copyOf(plan);
        history = history == null ? List.of() : List.copyOf(history);
        members = members == null ? List.of() : List.copyOf(members);
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
        collateral = collateral == null ? List.of() : List.copyOf(collateral);
        processes = processes == null ? List.of() : List.copyOf(processes);
    }

    /** Returns an empty builder. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns a builder initialized with these values. */
    public Builder toBuilder() {
        return new Builder()
                .observedGeneration(observedGeneration)
                .phase(phase)
                .version(version)
                .image(image)
                .masternodes(masternodes)
                .connections(connections)
                .chain(chain)
                .rollout(rollout)
                .scaling(scaling)
                .hibernation(hibernation)
                .hibernated(hibernated)
                .repair(repair)
                .stable(stable)
                .plan(plan)
                .pending(pending)
                .failedRevision(failedRevision)
                .correctable(correctable)
                .history(history)
                .members(members)
                .conditions(conditions)
                .collateral(collateral)
                .processes(processes);
    }

    /** Builds a {@link TimeNetworkStatus}. */
    public static final class Builder {
        private @Nullable Long observedGeneration;
        private @Nullable Phase phase;
        private @Nullable String version;
        private @Nullable String image;
        private @Nullable MasternodeCounts masternodes;
        private @Nullable ConnectionCounts connections;
        private @Nullable ChainStatus chain;
        private @Nullable RolloutStatus rollout;
        private @Nullable ScalingStatus scaling;
        private @Nullable HibernationStatus hibernation;
        private List<String> hibernated = List.of();
        private @Nullable RepairStatus repair;
        private @Nullable StableRevision stable;
        private List<PlannedWave> plan = List.of();
        private @Nullable PendingChange pending;
        private @Nullable String failedRevision;
        private @Nullable Boolean correctable;
        private List<RolloutRecord> history = List.of();
        private List<MemberStatus> members = List.of();
        private List<Condition> conditions = List.of();
        private List<CollateralStatus> collateral = List.of();
        private List<ProcessStatus> processes = List.of();

        private Builder() {}

        public Builder observedGeneration(@Nullable Long observedGeneration) {
            this.observedGeneration = observedGeneration;
            return this;
        }

        public Builder phase(@Nullable Phase phase) {
            this.phase = phase;
            return this;
        }

        public Builder version(@Nullable String version) {
            this.version = version;
            return this;
        }

        public Builder image(@Nullable String image) {
            this.image = image;
            return this;
        }

        public Builder masternodes(@Nullable MasternodeCounts masternodes) {
            this.masternodes = masternodes;
            return this;
        }

        public Builder connections(@Nullable ConnectionCounts connections) {
            this.connections = connections;
            return this;
        }

        public Builder chain(@Nullable ChainStatus chain) {
            this.chain = chain;
            return this;
        }

        public Builder rollout(@Nullable RolloutStatus rollout) {
            this.rollout = rollout;
            return this;
        }

        public Builder scaling(@Nullable ScalingStatus scaling) {
            this.scaling = scaling;
            return this;
        }

        public Builder hibernation(@Nullable HibernationStatus hibernation) {
            this.hibernation = hibernation;
            return this;
        }

        public Builder hibernated(List<String> hibernated) {
            this.hibernated = hibernated;
            return this;
        }

        public Builder repair(@Nullable RepairStatus repair) {
            this.repair = repair;
            return this;
        }

        public Builder stable(@Nullable StableRevision stable) {
            this.stable = stable;
            return this;
        }

        public Builder plan(List<PlannedWave> plan) {
            this.plan = plan;
            return this;
        }

        public Builder pending(@Nullable PendingChange pending) {
            this.pending = pending;
            return this;
        }

        public Builder failedRevision(@Nullable String failedRevision) {
            this.failedRevision = failedRevision;
            return this;
        }

        public Builder correctable(@Nullable Boolean correctable) {
            this.correctable = correctable;
            return this;
        }

        public Builder history(List<RolloutRecord> history) {
            this.history = history;
            return this;
        }

        public Builder members(List<MemberStatus> members) {
            this.members = members;
            return this;
        }

        public Builder conditions(List<Condition> conditions) {
            this.conditions = conditions;
            return this;
        }

        public Builder collateral(List<CollateralStatus> collateral) {
            this.collateral = collateral;
            return this;
        }

        public Builder processes(List<ProcessStatus> processes) {
            this.processes = processes;
            return this;
        }

        public TimeNetworkStatus build() {
            return new TimeNetworkStatus(
                    observedGeneration,
                    phase,
                    version,
                    image,
                    masternodes,
                    connections,
                    chain,
                    rollout,
                    scaling,
                    hibernation,
                    hibernated,
                    repair,
                    stable,
                    plan,
                    pending,
                    failedRevision,
                    correctable,
                    history,
                    members,
                    conditions,
                    collateral,
                    processes);
        }
    }
}
