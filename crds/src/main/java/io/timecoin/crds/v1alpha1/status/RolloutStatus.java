package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current or last rollout, with all the state that another process needs to resume it. */
@ApiBlock
public record RolloutStatus(
        @JsonPropertyDescription("Revision being rolled out.") @Required String revision,
        @JsonPropertyDescription("Image of the revision.") @Required String image,
        @JsonPropertyDescription("Image that ran when the rollout began.") @Nullable String from,
        @JsonPropertyDescription("Strategy in use; AllAtOnce if the network was not live.")
                @Nullable RolloutStrategy strategy,
        @JsonPropertyDescription(
                        "Current step of the rollout. Paused means that it has failed and was not rolled back; for rollout.paused, see pausedAt.")
                @Required
                RolloutStep step,
        @JsonPropertyDescription("Number of the wave, from 1.") int wave,
        @JsonPropertyDescription("Total number of waves.") int waves,
        @JsonPropertyDescription("Masternodes of the current wave. Only these are replaced.") List<String> upgrading,
        @JsonPropertyDescription(
                        "Masternodes that are down for a cause other than the change. They are not gated until they are live on it.")
                List<String> excused,
        @JsonPropertyDescription("What the rollout is waiting for.") @Nullable String waitingFor,
        @JsonPropertyDescription("Number of consecutive gate samples that passed.") int passes,
        @JsonPropertyDescription("Internal; do not rely on it. Time of the last sample that counted.")
                @SchemaFrom(type = String.class)
                @Nullable Instant sampledAt,
        @JsonPropertyDescription("Internal; do not rely on it. Baseline for the gates, taken once the wave is ready.")
                @Nullable GateBaseline baseline,
        @JsonPropertyDescription("Slots missed since the rollout began.") long missedSlots,
        @JsonPropertyDescription("Why the rollout failed.") @Nullable String failure,
        @JsonPropertyDescription("When the rollout began.") @SchemaFrom(type = String.class) @Required
                Instant startedAt,
        @JsonPropertyDescription("When the wave began.") @SchemaFrom(type = String.class)
                @Nullable Instant waveStartedAt,
        @JsonPropertyDescription("When the wave fails if its gates have not passed.") @SchemaFrom(type = String.class)
                @Nullable Instant deadlineAt,
        @JsonPropertyDescription("When the rollout was suspended, as by rollout.paused or hibernation.")
                @SchemaFrom(type = String.class)
                @Nullable Instant pausedAt,
        @JsonPropertyDescription("When the rollout ended.") @SchemaFrom(type = String.class)
                @Nullable Instant completedAt,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. When the nodes were last notified that the rollout is complete.")
                @SchemaFrom(type = String.class)
                @Nullable Instant finalizedAt,
        @JsonPropertyDescription("Summary of the rollout, such as wave 2/4.") @Nullable String summary,
        @JsonPropertyDescription("Results of the gates at the last sample of the current wave.") List<GateStatus> gates,
        @JsonPropertyDescription("The hold at the canaries, once it has begun.") @Nullable HoldStatus hold,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Value that the annotation time-coin.io/promote had before this rollout began. It does not promote this rollout.")
                @Nullable String stalePromotion,
        @JsonPropertyDescription("Fields of the spec that differ from the stable revision; at most 20.")
                List<String> changes,
        @JsonPropertyDescription("The check of the image and settings before the first wave.")
                @Nullable PreflightStatus preflight,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Whether the chain had halted when the first wave was planned.")
                boolean onHaltedChain,
        @JsonPropertyDescription("When the annotation time-coin.io/abort ended the rollout.")
                @SchemaFrom(type = String.class)
                @Nullable Instant abortedAt,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Value of the annotation time-coin.io/abort that was handled, or that predates this rollout. It has no further effect.")
                @Nullable String staleAbort,
        @JsonPropertyDescription("Masternodes that caused the failure, if it is specific to some.")
                List<String> failedMasternodes,
        @JsonPropertyDescription("Masternodes that the rollout is waiting for.") List<String> awaitedMasternodes,
        @JsonPropertyDescription(
                        "Excused masternodes whose Pod or host is away. They keep the stable revision until the last wave.")
                List<String> lostMasternodes,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Hash of the restart requests, as of kubectl rollout restart or Reloader, that this rollout covers.")
                @Nullable String restartRequest,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Marks an abort by an operator that serves later restart requests.")
                @Nullable Boolean servesRestarts,
        @JsonPropertyDescription("What the rollout has yet to prove.") @Nullable ProofStatus proof,
        @JsonPropertyDescription("Internal; do not rely on it. The times from which the rollout measures its limits.")
                @Nullable RolloutTimers timers,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. The rebuilds for which the deadline waits, or has waited; one for each masternode.")
                List<RebuildStatus> rebuilds,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. True if a voter had failed on the stable revision when the rollout began.")
                @Nullable Boolean stableHadFailed,
        @JsonPropertyDescription("The latest run of the check that rollout.gates.job names.")
                @Nullable CheckJobStatus job,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. What each pool has served to clients on the stable revision.")
                List<ServedClients> clients,
        @JsonPropertyDescription(
                        "The waves of the rollout or rollback in progress: those that have passed, the current one, and a forecast of the others.")
                List<PlannedWave> waveList,
        @JsonPropertyDescription(
                        "Name of the gate that waitingFor describes, or nextBlock while a restart waits for a block that is due. Absent in any other wait.")
                @Nullable String waitsAt) {
    /** The value of {@link #waitsAt} while the first of the awaited masternodes restarts only after the next block. */
    public static final String NEXT_BLOCK = "nextBlock";

    public RolloutStatus {
        waveList = waveList == null ? List.of() : List.copyOf(waveList);
        requireNonNull(revision, "status.rollout.revision");
        requireNonNull(image, "status.rollout.image");
        requireNonNull(step, "status.rollout.step");
        requireNonNull(startedAt, "status.rollout.startedAt");
        upgrading = upgrading == null ? List.of() : List.copyOf(upgrading);
        excused = excused == null ? List.of() : List.copyOf(excused);
        gates = gates == null ? List.of() : List.copyOf(gates);
        changes = changes == null ? List.of() : List.copyOf(changes);
        failedMasternodes = failedMasternodes == null ? List.of() : List.copyOf(failedMasternodes);
        awaitedMasternodes = awaitedMasternodes == null ? List.of() : List.copyOf(awaitedMasternodes);
        lostMasternodes = lostMasternodes == null ? List.of() : List.copyOf(lostMasternodes);
        rebuilds = rebuilds == null ? List.of() : List.copyOf(rebuilds);
        clients = clients == null ? List.of() : List.copyOf(clients);
    }

    /** Returns a builder for a new rollout. */
    public static Builder builder(String revision, String image, RolloutStep step, Instant startedAt) {
        return new Builder(revision, image, step, startedAt);
    }

    /** Returns a builder initialized with these values. */
    public Builder toBuilder() {
        return new Builder(revision, image, step, startedAt)
                .from(from)
                .strategy(strategy)
                .wave(wave)
                .waves(waves)
                .upgrading(upgrading)
                .excused(excused)
                .waitingFor(waitingFor)
                .passes(passes)
                .sampledAt(sampledAt)
                .baseline(baseline)
                .missedSlots(missedSlots)
                .failure(failure)
                .waveStartedAt(waveStartedAt)
                .deadlineAt(deadlineAt)
                .pausedAt(pausedAt)
                .completedAt(completedAt)
                .finalizedAt(finalizedAt)
                .summary(summary)
                .gates(gates)
                .hold(hold)
                .stalePromotion(stalePromotion)
                .changes(changes)
                .preflight(preflight)
                .onHaltedChain(onHaltedChain)
                .abortedAt(abortedAt)
                .staleAbort(staleAbort)
                .failedMasternodes(failedMasternodes)
                .awaitedMasternodes(awaitedMasternodes)
                .lostMasternodes(lostMasternodes)
                .restartRequest(restartRequest)
                .servesRestarts(servesRestarts)
                .proof(proof)
                .timers(timers)
                .rebuilds(rebuilds)
                .stableHadFailed(stableHadFailed)
                .job(job)
                .clients(clients)
                .waveList(waveList)
                .waitsAt(waitsAt);
    }

    /** Builds a {@link RolloutStatus}. */
    public static final class Builder {
        private final String revision;
        private final String image;
        private RolloutStep step;
        private final Instant startedAt;
        private @Nullable String from;
        private @Nullable RolloutStrategy strategy;
        private int wave;
        private int waves;
        private List<String> upgrading = List.of();
        private List<String> excused = List.of();
        private @Nullable String waitingFor;
        private int passes;
        private @Nullable Instant sampledAt;
        private @Nullable GateBaseline baseline;
        private long missedSlots;
        private @Nullable String failure;
        private @Nullable Instant waveStartedAt;
        private @Nullable Instant deadlineAt;
        private @Nullable Instant pausedAt;
        private @Nullable Instant completedAt;
        private @Nullable Instant finalizedAt;
        private @Nullable String summary;
        private List<GateStatus> gates = List.of();
        private @Nullable HoldStatus hold;
        private @Nullable String stalePromotion;
        private List<String> changes = List.of();
        private @Nullable PreflightStatus preflight;
        private boolean onHaltedChain;
        private @Nullable Instant abortedAt;
        private @Nullable String staleAbort;
        private List<String> failedMasternodes = List.of();
        private List<String> awaitedMasternodes = List.of();
        private List<String> lostMasternodes = List.of();
        private @Nullable String restartRequest;
        private @Nullable Boolean servesRestarts;
        private @Nullable ProofStatus proof;
        private @Nullable RolloutTimers timers;
        private List<RebuildStatus> rebuilds = List.of();
        private @Nullable Boolean stableHadFailed;
        private @Nullable CheckJobStatus job;
        private List<ServedClients> clients = List.of();
        private List<PlannedWave> waveList = List.of();
        private @Nullable String waitsAt;

        private Builder(String revision, String image, RolloutStep step, Instant startedAt) {
            this.revision = revision;
            this.image = image;
            this.step = step;
            this.startedAt = startedAt;
        }

        public Builder stableHadFailed(@Nullable Boolean stableHadFailed) {
            this.stableHadFailed = stableHadFailed;
            return this;
        }

        public Builder from(@Nullable String from) {
            this.from = from;
            return this;
        }

        public Builder strategy(@Nullable RolloutStrategy strategy) {
            this.strategy = strategy;
            return this;
        }

        public Builder step(RolloutStep step) {
            this.step = step;
            return this;
        }

        public Builder wave(int wave) {
            this.wave = wave;
            return this;
        }

        public Builder waves(int waves) {
            this.waves = waves;
            return this;
        }

        public Builder upgrading(List<String> upgrading) {
            this.upgrading = upgrading;
            return this;
        }

        public Builder excused(List<String> excused) {
            this.excused = excused;
            return this;
        }

        public Builder waitingFor(@Nullable String waitingFor) {
            this.waitingFor = waitingFor;
            return this;
        }

        public Builder passes(int passes) {
            this.passes = passes;
            return this;
        }

        public Builder sampledAt(@Nullable Instant sampledAt) {
            this.sampledAt = sampledAt;
            return this;
        }

        public Builder baseline(@Nullable GateBaseline baseline) {
            this.baseline = baseline;
            return this;
        }

        public Builder missedSlots(long missedSlots) {
            this.missedSlots = missedSlots;
            return this;
        }

        public Builder failure(@Nullable String failure) {
            this.failure = failure;
            return this;
        }

        public Builder waveStartedAt(@Nullable Instant waveStartedAt) {
            this.waveStartedAt = waveStartedAt;
            return this;
        }

        public Builder deadlineAt(@Nullable Instant deadlineAt) {
            this.deadlineAt = deadlineAt;
            return this;
        }

        public Builder pausedAt(@Nullable Instant pausedAt) {
            this.pausedAt = pausedAt;
            return this;
        }

        public Builder completedAt(@Nullable Instant completedAt) {
            this.completedAt = completedAt;
            return this;
        }

        public Builder finalizedAt(@Nullable Instant finalizedAt) {
            this.finalizedAt = finalizedAt;
            return this;
        }

        public Builder summary(@Nullable String summary) {
            this.summary = summary;
            return this;
        }

        public Builder gates(List<GateStatus> gates) {
            this.gates = gates;
            return this;
        }

        public Builder hold(@Nullable HoldStatus hold) {
            this.hold = hold;
            return this;
        }

        public Builder stalePromotion(@Nullable String stalePromotion) {
            this.stalePromotion = stalePromotion;
            return this;
        }

        public Builder changes(List<String> changes) {
            this.changes = changes;
            return this;
        }

        public Builder preflight(@Nullable PreflightStatus preflight) {
            this.preflight = preflight;
            return this;
        }

        public Builder onHaltedChain(boolean onHaltedChain) {
            this.onHaltedChain = onHaltedChain;
            return this;
        }

        public Builder abortedAt(@Nullable Instant abortedAt) {
            this.abortedAt = abortedAt;
            return this;
        }

        public Builder staleAbort(@Nullable String staleAbort) {
            this.staleAbort = staleAbort;
            return this;
        }

        public Builder failedMasternodes(List<String> failedMasternodes) {
            this.failedMasternodes = failedMasternodes;
            return this;
        }

        public Builder awaitedMasternodes(List<String> awaitedMasternodes) {
            this.awaitedMasternodes = awaitedMasternodes;
            return this;
        }

        public Builder lostMasternodes(List<String> lostMasternodes) {
            this.lostMasternodes = lostMasternodes;
            return this;
        }

        public Builder restartRequest(@Nullable String restartRequest) {
            this.restartRequest = restartRequest;
            return this;
        }

        public Builder servesRestarts(@Nullable Boolean servesRestarts) {
            this.servesRestarts = servesRestarts;
            return this;
        }

        public Builder proof(@Nullable ProofStatus proof) {
            this.proof = proof;
            return this;
        }

        public Builder timers(@Nullable RolloutTimers timers) {
            this.timers = timers;
            return this;
        }

        public Builder rebuilds(List<RebuildStatus> rebuilds) {
            this.rebuilds = rebuilds;
            return this;
        }

        public Builder job(@Nullable CheckJobStatus job) {
            this.job = job;
            return this;
        }

        public Builder waveList(List<PlannedWave> waveList) {
            this.waveList = waveList;
            return this;
        }

        public Builder waitsAt(@Nullable String waitsAt) {
            this.waitsAt = waitsAt;
            return this;
        }

        public Builder clients(List<ServedClients> clients) {
            this.clients = clients;
            return this;
        }

        public RolloutStatus build() {
            return new RolloutStatus(
                    revision,
                    image,
                    from,
                    strategy,
                    step,
                    wave,
                    waves,
                    upgrading,
                    excused,
                    waitingFor,
                    passes,
                    sampledAt,
                    baseline,
                    missedSlots,
                    failure,
                    startedAt,
                    waveStartedAt,
                    deadlineAt,
                    pausedAt,
                    completedAt,
                    finalizedAt,
                    summary,
                    gates,
                    hold,
                    stalePromotion,
                    changes,
                    preflight,
                    onHaltedChain,
                    abortedAt,
                    staleAbort,
                    failedMasternodes,
                    awaitedMasternodes,
                    lostMasternodes,
                    restartRequest,
                    servesRestarts,
                    proof,
                    timers,
                    rebuilds,
                    stableHadFailed,
                    job,
                    clients,
                    waveList,
                    waitsAt);
        }
    }
}
