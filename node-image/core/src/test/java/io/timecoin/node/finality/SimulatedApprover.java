package io.timecoin.node.finality;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoSource;
import io.timecoin.node.core.consensus.Abstention;
import io.timecoin.node.core.consensus.ReplacedStore;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.finality.api.KeyState;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.simulated.MemoryFinalityStore;
import io.timecoin.node.simulation.Violation;
import io.timecoin.node.step.Slices;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A simulated masternode: the real state machine while its process runs, and a disk that survives crashes. */
final class SimulatedApprover implements FinalityChain {
    private final FinalityWorld world;
    private final Signer signer;
    private final FinalityDefect defect;
    private final Map<OutPoint, Utxo> unspent;
    private final MemoryFinalityStore disk = new MemoryFinalityStore();
    private final Set<FinalityTimer> armed = EnumSet.noneOf(FinalityTimer.class);

    private int height;
    private int silentBelow;
    private boolean wasMember;

    /** The head at which it has last judged a closing block. */
    private int judgedAt = -1;

    private HeardReports reports;
    private Optional<Finality> finality = Optional.empty();

    SimulatedApprover(FinalityWorld world, Signer signer, FinalityDefect defect) {
        this.world = world;
        this.signer = signer;
        this.defect = defect;
        this.reports = new HeardReports(defect);
        this.unspent = new TreeMap<>(world.genesis());
        restartIfDown();
    }

    Signer signer() {
        return signer;
    }

    PublicKey key() {
        return signer.publicKey();
    }

    @Override
    public long height() {
        return height;
    }

    @Override
    public Optional<Hash> blockHash(long at) {
        return at == 0
                ? Optional.of(FinalityWorld.CHAIN)
                : world.block(Math.toIntExact(at) - 1).filter(_ -> at <= height).map(Block::hash);
    }

    Optional<Utxo> unspent(OutPoint outpoint) {
        return Optional.ofNullable(unspent.get(outpoint));
    }

    void crash() {
        finality = Optional.empty();
        reports = new HeardReports(defect);
        armed.clear();
    }

    /**
     * Crashes the node and erases its chain.
     *
     * @param keepsLocks whether its locks survive; the record of completed handovers never does
     * @param known the height that it must reach before it approves again
     */
    void loseStore(boolean keepsLocks, int known) {
        crash();
        if (!keepsLocks) {
            disk.clearLocks();
        }
        disk.certificates().clear();
        disk.clearReported();
        disk.clearBlocks();
        unspent.clear();
        unspent.putAll(world.genesis());
        disk.adopt(0);
        height = 0;
        silentBelow = known;
    }

    /** Crashes the node and runs {@code time-node resync}. */
    void resync() {
        crash();
        ReplacedStore old =
                new ReplacedStore(
                        new ReplacedStore.Head.At(height, blockHash(height).orElseThrow()),
                        set(),
                        0,
                        0,
                        ReplacedStore.Loss.NOTHING);
        long through =
                disk.keepOnlySigningState(old, FinalityWorld.CHAIN, new Abstention.Due(0, height)).abstainsThrough();
        unspent.clear();
        unspent.putAll(world.genesis());
        height = 0;
        silentBelow = through == 0 ? 0 : Math.toIntExact(through + 1);
    }

    /** Returns the latest set for which it has completed the lock handover. */
    long adopted() {
        return disk.adopted();
    }

    /** Returns the height that it must reach before it approves. */
    int silentBelow() {
        return silentBelow;
    }

    boolean wasMember() {
        return wasMember;
    }

    void restartIfDown() {
        if (finality.isEmpty()) {
            finality =
                    Optional.of(
                            new Finality(
                                    this, world.rules(), Optional.of(signer), disk, Slices.DEFAULT, Capacity.DEFAULT));
            take(new FinalityEvent.Started());
        }
    }

    /** Handles a verified event. One from an unknown voter set is dropped, and its sender resends it. */
    void take(FinalityEvent event) {
        if (!world.isOf(this, event)) {
            return;
        }
        if (event instanceof FinalityEvent.Reported(LockReport report)) {
            world.reported(key(), report);
            reports.understood(report, world.signers(), neededBeside(report.set()))
                    .forEach(part -> step(new FinalityEvent.Reported(part)));
        } else {
            step(event);
        }
    }

    private void step(FinalityEvent event) {
        finality.ifPresent(machine -> perform(machine, machine.step(event, world.now())));
    }

    /** Returns how many reports of other masternodes complete a quorum of the set. */
    private int neededBeside(long set) {
        MemberSet members = setOf(set).orElseThrow();
        return members.quorum() - (set == adopted() && members.contains(key()) ? 1 : 0);
    }

    void fire(Random random) {
        List<FinalityTimer> due = List.copyOf(armed);
        if (!due.isEmpty()) {
            fire(due.get(random.nextInt(due.size())));
        }
    }

    void fireAll() {
        List.copyOf(armed).forEach(this::fire);
    }

    private void fire(FinalityTimer timer) {
        armed.remove(timer);
        take(new FinalityEvent.TimerFired(timer));
    }

    List<Transaction> includable() {
        List<Transaction> certified =
                finality.map(machine -> machine.contents().selectForBlock(world.now(), Long.MAX_VALUE).transactions())
                        .orElse(List.of());
        return defect == FinalityDefect.OLD_CERTIFICATES && certified.isEmpty() ? certifiedBefore() : certified;
    }

    private List<Transaction> certifiedBefore() {
        return disk.certificates().values().stream()
                .filter(certificate -> certificate.set() < set())
                .flatMap(certificate -> world.transaction(certificate.txid()).stream())
                .filter(transaction -> unspent.keySet().containsAll(transaction.spends()))
                .limit(1)
                .toList();
    }

    /** Returns the payments of its closing block; empty if it can propose none. */
    Optional<List<Transaction>> closingContent() {
        return finality.filter(machine -> machine.stance(world.now()).isAble())
                .flatMap(Finality::closingContent)
                .map(BlockContent::transactions);
    }

    /** Pauses, and then judges the block. */
    boolean supportsClosing(Block block) {
        if (finality.filter(machine -> machine.stance(world.now()).isAble()).isEmpty()) {
            return false;
        }
        judgedAt = height;
        if (defect != FinalityDefect.NO_PAUSE) {
            take(new FinalityEvent.Paused());
        }
        return finality.orElseThrow().judge(block).coversDebts() || defect == FinalityDefect.DEBTS_IGNORED;
    }

    boolean agreesTo(Block block) {
        if (finality.isEmpty()) {
            return false;
        }
        List<Hash> lacking = finality.get().contents().uncertified(block);
        lacking.forEach(this::askEveryone);
        return lacking.isEmpty()
                || defect == FinalityDefect.UNCERTIFIED_SPENDS
                || (defect == FinalityDefect.OLD_CERTIFICATES && disk.certificates().keySet().containsAll(lacking));
    }

    private void askEveryone(Hash txid) {
        members()
                .members()
                .forEach(member -> world.answer(member.publicKey(), txid).ifPresent(proof -> world.send(key(), proof)));
    }

    void catchUp() {
        while (world.block(height).isPresent()) {
            catchUpByOne();
        }
    }

    /** Writes the next block to the disk, whether or not the process runs. */
    void catchUpByOne() {
        world.block(height)
                .ifPresent(block -> {
                    height++;
                    disk.commit(block);
                    for (Transaction transaction : block.transactions()) {
                        transaction.spends().forEach(unspent::remove);
                        Utxo.createdBy(transaction).forEach(utxo -> unspent.put(utxo.outpoint(), utxo));
                    }
                    wasMember |= members().contains(key());
                    take(new FinalityEvent.Committed(block));
                    if (defect == FinalityDefect.LOCKS_NOT_TAKEN_OVER && adopted() < set()) {
                        approveAtOnce();
                    }
                });
    }

    /** Marks the lock handover as complete on disk, although it has not run. */
    private void approveAtOnce() {
        boolean runs = finality.isPresent();
        disk.adopt(set());
        crash();
        if (runs) {
            restartIfDown();
        }
    }

    Optional<FinalityEvent> proof(Hash txid) {
        return finality.flatMap(machine -> machine.contents().known(txid))
                .map(known ->
                        known.certificate()
                                .<FinalityEvent>map(certificate ->
                                        new FinalityEvent.Certified(certificate, Optional.of(known.transaction())))
                                .orElseGet(() -> new FinalityEvent.Gossiped(known.transaction(), false)));
    }

    /** Returns its report for an ended set. A faulty masternode reports no locks and claims a completed handover. */
    List<LockReport> reportOf(long set) {
        return world.isFaulty(this)
                ? LockReport.sign(FinalityWorld.CHAIN, set, List.of(), true, signer)
                : finality.map(machine -> machine.reportOf(set)).orElse(List.of());
    }

    private void perform(Finality machine, List<FinalityEffect> effects) {
        effects.forEach(this::store);
        machine.written();
        effects.forEach(this::perform);
    }

    private void store(FinalityEffect effect) {
        boolean isLock =
                effect instanceof FinalityEffect.Lock
                        || effect instanceof FinalityEffect.Claim
                        || effect instanceof FinalityEffect.Owe;
        if (!isLock || defect != FinalityDefect.LOCKS_NOT_PERSISTED) {
            Disks.write(disk, effect);
        }
    }

    private void perform(FinalityEffect effect) {
        switch (effect) {
            case FinalityEffect.Lock _,
                    FinalityEffect.Contest _,
                    FinalityEffect.Owe _,
                    FinalityEffect.Pause _,
                    FinalityEffect.DeletePayment _,
                    FinalityEffect.KeepRival _,
                    FinalityEffect.ForgetPayments _,
                    FinalityEffect.KeepReported _,
                    FinalityEffect.DeleteReported _,
                    FinalityEffect.ClearReported _,
                    FinalityEffect.RepairChecked _,
                    FinalityEffect.KeepPayment _,
                    FinalityEffect.RepairEnded _,
                    FinalityEffect.LateConflict _,
                    FinalityEffect.Answer _,
                    FinalityEffect.Notify _ -> {}
            case FinalityEffect.Claim _ ->
                    Violation.require(judgedAt != height, "a voter claims a coin after it has judged a closing block");
            case FinalityEffect.Adopted(long set) -> world.adopted(key(), set);
            case FinalityEffect.FoundEvidence(var evidence) -> world.convicted(evidence.signer());
            case FinalityEffect.Keep(FinalityCertificate certificate) -> world.kept(certificate);
            case FinalityEffect.Report(LockReport report) ->
                    (world.isFaulty(this) ? reportOf(report.set()) : List.of(report))
                            .forEach(said -> world.broadcast(this, new FinalityEvent.Reported(said)));
            case FinalityEffect.AskReports(long set) -> world.askReports(this, set);
            case FinalityEffect.Relay(Transaction transaction) ->
                    world.broadcast(this, new FinalityEvent.Gossiped(transaction, false));
            case FinalityEffect.Show(Transaction transaction, FinalityCertificate certificate) ->
                    world.broadcast(this, new FinalityEvent.Certified(certificate, Optional.of(transaction)));
            case FinalityEffect.ShowClaims(var transaction, var claims) ->
                    world.broadcast(this, new FinalityEvent.Claimed(claims, transaction));
            case FinalityEffect.Approve(ApprovalBatch batch) -> approve(batch);
            case FinalityEffect.Ask(List<Hash> txids, List<PublicKey> from) ->
                    txids.forEach(txid ->
                            from.forEach(
                                    voter -> world.answer(voter, txid).ifPresent(proof -> world.send(key(), proof))));
            case FinalityEffect.Arm(FinalityTimer timer, _) -> armed.add(timer);
        }
    }

    /** A faulty masternode claims and approves every transaction that it knows. */
    private void approve(ApprovalBatch batch) {
        if (!world.isFaulty(this) && defect != FinalityDefect.APPROVES_TWICE) {
            send(batch);
            return;
        }
        send(ApprovalBatch.sign(FinalityWorld.CHAIN, set(), world.heardOf(), signer));
        if (rules().hasClaims()) {
            send(ApprovalBatch.sign(FinalityWorld.CHAIN, set(), List.of(), world.heardOf(), signer));
        }
    }

    private void send(ApprovalBatch batch) {
        world.approved(batch);
        world.broadcast(this, new FinalityEvent.Approved(batch));
    }

    @Override
    public UtxoSource unspent() {
        return this::unspent;
    }

    @Override
    public MemberSet members() {
        return world.membershipAt(height).set();
    }

    @Override
    public long set() {
        return world.membershipAt(height).number();
    }

    @Override
    public Optional<MemberSet> setOf(long number) {
        return world.membershipAt(height).setOf(number);
    }

    @Override
    public RuleSet rules() {
        return world.inForce();
    }

    @Override
    public long firstOpenSet() {
        return rules().hasClaims() ? set() : 0;
    }

    @Override
    public long blockBytes() {
        return BlockRules.MAX_BLOCK_BYTES;
    }

    @Override
    public Instant nextSlot() {
        return world.now().plus(blockInterval());
    }

    @Override
    public Duration blockInterval() {
        return Duration.ofMinutes(10);
    }

    @Override
    public KeyState keyState() {
        return KeyState.caughtUp(height >= silentBelow);
    }
}
