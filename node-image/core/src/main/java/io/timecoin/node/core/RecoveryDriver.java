package io.timecoin.node.core;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.recovery.RecoveryPlan;
import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.certificate.recovery.RecoveryRefused;
import io.timecoin.node.certificate.recovery.RecoverySignature;
import io.timecoin.node.certificate.recovery.Statement;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.core.consensus.ConsensusDriver;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.finality.FinalityDriver;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.NodeSettings;
import io.timecoin.node.core.sync.SyncDriver;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.finality.Finality;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.recovery.RecoveryAnswer;
import io.timecoin.node.recovery.RecoveryRequest;
import io.timecoin.node.recovery.RecoveryTracker;
import io.timecoin.node.step.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;

/** Connects {@link RecoveryTracker} to consensus, finality and block sync. */
final class RecoveryDriver {
    private final Genesis genesis;
    private final PublicKey own;
    private final SignatureVerifier signatures;
    private final RecoveryTracker recovery;
    private final LocalChain chain;
    private final ConsensusDriver driver;
    private final FinalityDriver finality;
    private final SyncDriver sync;
    private final Step<NodeEffect> step;

    /** Whether this process has signed the record of the next recovery. */
    private boolean hasSigned;

    RecoveryDriver(
            NodeSettings settings,
            SignatureVerifier signatures,
            LocalChain chain,
            ConsensusDriver driver,
            FinalityDriver finality,
            SyncDriver sync,
            Step<NodeEffect> step) {
        this.genesis = settings.genesis();
        this.own = settings.local().signer().publicKey();
        this.signatures = signatures;
        this.recovery = chain.recovery();
        this.chain = chain;
        this.driver = driver;
        this.finality = finality;
        this.sync = sync;
        this.step = step;
    }

    /** Replaces the recovery records that the node's owner accepts. */
    void configure(List<RecoveryId> ids) {
        recovery.configure(ids);
        start();
    }

    /** Checks the chain against the accepted records, before the node signs anything. */
    void start() {
        recovery.conflict().ifPresent(driver::conflictsWith);
        driver.suspend(recovery.suspension());
        askForBlocks();
    }

    /** Polls peers, because a suspended node sends no votes that they would answer with certificates. */
    void askForBlocks() {
        if (driver.suspended().isPresent()) {
            sync.askAll();
        }
    }

    /** Applies completed recoveries. Call after finality has seen the committed blocks. */
    void recheck() {
        for (RecoveryTracker.Completion completion : recovery.takeCompletions()) {
            completion
                    .survived()
                    .ifPresentOrElse(
                            plan -> takeOver(plan, completion.id().height()),
                            () -> driver.abstention().recoveredWithoutRecord(completion.id().height()));
            step.add(new NodeReport.Recovered(completion.id()));
        }
        driver.suspend(recovery.suspension());
    }

    /** Certificates are not needed here: survivors ask each other for those of conflicting spends. */
    private void takeOver(RecoveryPlan plan, long height) {
        driver.abstention().recovered(height, hasSigned);
        hasSigned = false;
        finality.recovered(new FinalityEvent.Recovered(plan.membership().number(), plan.payments(), List.of()));
    }

    void requested(long ticket, RecoveryRequest request) {
        RecoveryAnswer answer;
        try {
            answer =
                    driver.halted()
                            .map(reason -> refused("this node has halted: " + reason))
                            .orElseGet(() -> answer(request));
        } catch (RecoveryRefused e) {
            answer = refused(String.valueOf(e.getMessage()));
        }
        driver.suspend(recovery.suspension());
        askForBlocks();
        step.add(new NodeAction.RecoveryAnswered(ticket, answer));
    }

    private RecoveryAnswer answer(RecoveryRequest request) {
        return switch (request) {
            case RecoveryRequest.Preview(var survivors) -> withStatement(survivors, RecoveryAnswer.Previewed::new);
            case RecoveryRequest.Declare(var survivors) -> withStatement(survivors, recovery::declare);
            case RecoveryRequest.Sign(var record, boolean acceptLoss) -> sign(record, acceptLoss);
            case RecoveryRequest.Complete(var record, var signed) -> complete(record.plan(genesis, signatures), signed);
            case RecoveryRequest.Withdraw() -> recovery.withdraw();
        };
    }

    private RecoveryAnswer sign(RecoveryRecord record, boolean acceptLoss) {
        RecoveryAnswer answer = recovery.sign(record, acceptLoss);
        hasSigned |= answer instanceof RecoveryAnswer.Signed;
        return answer;
    }

    private RecoveryAnswer withStatement(SortedSet<NodeId> survivors, Function<Statement, RecoveryAnswer> use) {
        if (!survivors.contains(NodeId.of(own))) {
            return refused("this node, %s, is not among the survivors".formatted(NodeId.of(own)));
        }
        Finality payments = finality.state();
        List<Statement.Locked> locks =
                chain.rules().hasClaims()
                        ? debts(payments)
                        : payments.lockedTransactions()
                                .map(payment ->
                                        new Statement.Locked(
                                                payment, payments.contents().certificate(payment.txid()).isPresent()))
                                .toList();
        return use.apply(
                new Statement(
                        own,
                        survivors,
                        driver.abstention().isIntact(),
                        chain.block(chain.height()).orElseThrow().block().header(),
                        chain.membership(),
                        driver.abstention().record().flatMap(ConsensusRecord::valid).map(RecoveryDriver::prevoted),
                        recovery.signedRecord(),
                        payments.adoptedSet(),
                        locks));
    }

    /** The proofs of all survivors fill at most half a record. Those of payments that are not final yet go first. */
    private List<Statement.Locked> debts(Finality payments) {
        List<Transaction> debts =
                payments.lockedTransactions()
                        .sorted(
                                Comparator.comparing((Transaction debt) -> payments.isCertified(debt.txid()))
                                        .thenComparing(Transaction::txid))
                        .toList();
        long room = RecoveryRecord.MAX_BYTES / 2 / chain.members().size();
        List<Statement.Locked> stated = new ArrayList<>();
        for (Transaction debt : debts) {
            Optional<FinalityCertificate> certificate = payments.contents().certificate(debt.txid());
            Optional<ClaimCertificate> claims = payments.contents().claims(debt.txid());
            room -=
                    certificate
                            .map(FinalityCertificate::toBytes)
                            .or(() -> claims.map(ClaimCertificate::toBytes))
                            .map(Bytes::length)
                            .orElse(0);
            Optional<Statement.Proof> proof =
                    certificate
                            .map(kept -> new Statement.Proof(kept.set(), kept.approvals()))
                            .or(() -> claims.map(kept -> new Statement.Proof(kept.set(), kept.claims())));
            stated.add(new Statement.Locked(debt, certificate.isPresent(), room >= 0 ? proof : Optional.empty()));
        }
        return stated;
    }

    private static Statement.Prevoted prevoted(ConsensusRecord.ValidBlock valid) {
        return new Statement.Prevoted(
                valid.round(),
                valid.block(),
                valid.proof().stream().map(vote -> new CommitSignature(vote.voter(), vote.signature())).toList());
    }

    private RecoveryAnswer complete(RecoveryPlan plan, List<RecoverySignature> signed) {
        List<CertifiedBlock> blocks = plan.certify(signed, signatures);
        RecoveryId id = plan.id();
        if (!recovery.accepts(id)) {
            return refused("this node's owner has not accepted recovery " + id);
        }
        if (chain.height() < plan.headHeight()) {
            return new RecoveryAnswer.Refused(
                    "this node is at height %d and must first sync to %d".formatted(chain.height(), plan.headHeight()),
                    true);
        }
        for (CertifiedBlock block : blocks) {
            Optional<String> fault = block.height() > chain.height() ? sync.append(block) : Optional.empty();
            if (fault.isPresent()) {
                return refused("block %d cannot be committed: %s".formatted(block.height(), fault.get()));
            }
        }
        return new RecoveryAnswer.Completed(id);
    }

    private static RecoveryAnswer refused(String reason) {
        return new RecoveryAnswer.Refused(reason, false);
    }
}
