package io.timecoin.timenet.recovery;

import io.timecoin.api.Calls;
import io.timecoin.api.RecoveryCalls;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Poller;
import io.timecoin.cli.Terminal;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.recovery.RecoveryPlan;
import io.timecoin.node.certificate.recovery.RecoveryRefused;
import io.timecoin.node.certificate.recovery.SignedStatement;
import io.timecoin.node.certificate.recovery.Statement;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.timenet.platform.RunningNodes;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes a recovery as far as one owner can (disaster-recovery.md):
 *
 * <ol>
 *   <li>Upgrade the survivors, if asked.
 *   <li>Preview, and refuse what is unsafe. Up to here no node has stopped voting.
 *   <li>Collect a statement from each survivor.
 *   <li>With all statements: collect a signature from each, and accept the recovery's ID.
 *   <li>With all signatures: commit the recovery, and wait for a block.
 * </ol>
 *
 * The nodes store their own progress and answer a repeated call as before, so an interrupted run is simply repeated.
 */
public final class RecoveryRun {

    private final Terminal terminal;
    private final Clock clock;
    private final RecoveryTarget target;
    private final RecoveryOptions order;

    public RecoveryRun(
            Terminal terminal, Clock clock, RecoveryTarget target, RecoveryOptions order) {
        this.terminal = terminal;
        this.clock = clock;
        this.target = target;
        this.order = order;
    }

    /**
     * Recovers, or only reports in a dry run.
     *
     * @throws CommandException if the recovery is refused or fails
     */
    public void run() throws IOException, InterruptedException {
        if (order.image().isPresent() && !order.dryRun()) {
            upgrade(order.image().get());
        }
        try (RunningNodes running = target.nodes();
                OwnNodes nodes = new OwnNodes(running.access(), clock)) {
            recover(nodes, Voters.of(nodes.found()));
        } catch (RecoveryRefused e) {
            throw CommandException.failed(
                    "the survivors' statements do not form a valid recovery: " + e.getMessage());
        }
    }

    /** Lets the owner's survivors vote again. */
    public void withdraw() throws InterruptedException {
        try (RunningNodes running = target.nodes();
                OwnNodes nodes = new OwnNodes(running.access(), clock)) {
            for (Voter voter : own(Voters.of(nodes.found()))) {
                nodes.call(voter, RecoveryCalls.withdraw());
                terminal.print(voter.label() + " votes again");
            }
        }
    }

    private void upgrade(String image) throws IOException, InterruptedException {
        List<Voter> lost;
        try (RunningNodes running = target.nodes();
                OwnNodes nodes = new OwnNodes(running.access(), clock)) {
            Voters voters = Voters.of(nodes.found());
            if (finished(nodes, voters).isPresent()) {
                return;
            }
            lost = lost(voters, nodes.call(own(voters).getFirst(), Calls.genesis()));
            requireSafe(new RecoveryAssessment(voters, lost, Optional.empty()));
            confirm("Give up %s and upgrade the rest to %s?".formatted(Voter.labels(lost), image));
        }
        target.upgrade(image, names(lost));
    }

    private void recover(OwnNodes nodes, Voters voters) throws IOException, InterruptedException {
        Optional<RecoveryId> finished = finished(nodes, voters);
        if (finished.isPresent()) {
            awaitBlocks(nodes, own(voters), finished.get());
            return;
        }
        Genesis genesis = nodes.call(own(voters).getFirst(), Calls.genesis());
        RecoveryAssessment counted =
                new RecoveryAssessment(voters, lost(voters, genesis), Optional.empty());
        StatementExchange exchange =
                new StatementExchange(order.file(), genesis.hash(), counted.survivors());
        Optional<RecoveryPlan> plan =
                canRecover(nodes, voters)
                        ? preview(nodes, genesis, counted.survivors(), exchange)
                        : Optional.empty();
        RecoveryAssessment assessment = new RecoveryAssessment(voters, counted.lost(), plan);
        assessment.lines().forEach(terminal::print);
        if (order.dryRun()) {
            terminal.print(
                    "\nNothing was changed. To recover, repeat the command without --dry-run"
                            + options(assessment));
            return;
        }
        requireSafe(assessment);
        confirm("Recover the chain?");
        try {
            declareAndSign(nodes, genesis, assessment, exchange);
        } catch (CommandException e) {
            if (!isRefusalOfRecord(e)) {
                throw e;
            }
            terminal.printErr("a survivor refuses the record: collecting all statements again");
            exchange.renew();
            declareAndSign(nodes, genesis, assessment, exchange);
        }
    }

    private void declareAndSign(
            OwnNodes nodes,
            Genesis genesis,
            RecoveryAssessment assessment,
            StatementExchange exchange)
            throws IOException, InterruptedException {
        if (declare(nodes, assessment, exchange)) {
            RecoveryPlan plan = exchange.record().plan(genesis, new Ed25519());
            sign(
                    nodes,
                    new RecoveryAssessment(
                            assessment.voters(), assessment.lost(), Optional.of(plan)),
                    exchange);
        }
    }

    private static boolean isRefusalOfRecord(CommandException failure) {
        return failure.getCause() instanceof RpcException refusal
                && refusal.reason().equals("RECOVERY_REFUSED");
    }

    private static List<Voter> own(Voters voters) {
        List<Voter> own = voters.withReachability(Voter.Reachability.HERE);
        if (own.isEmpty()) {
            throw CommandException.failed(
                    "none of the nodes that answer is a voter: only surviving voters can recover a chain. Other nodes follow once they accept the recovery's ID");
        }
        return own;
    }

    /** Returns the recovery that an earlier run committed, if the lost voters are gone and a quorum exists. */
    private Optional<RecoveryId> finished(OwnNodes nodes, Voters voters)
            throws InterruptedException {
        Optional<RecoveryId> newest = Optional.empty();
        if (voters.hasQuorum()
                && !order.lost().isEmpty()
                && order.lost().stream().noneMatch(voters::knows)) {
            for (Voter voter : own(voters)) {
                newest =
                        Stream.concat(
                                        newest.stream(),
                                        nodes.state(voter).stream()
                                                .flatMap(state -> state.completed().stream()))
                                .max(Comparator.comparingLong(RecoveryId::height));
            }
        }
        return newest;
    }

    private List<Voter> lost(Voters voters, Genesis genesis) {
        List<Voter> silent = voters.withReachability(Voter.Reachability.SILENT);
        if (order.lost().isEmpty() && silent.isEmpty() && voters.awaitsHandover()) {
            return List.of();
        }
        if (voters.isHealthy(Duration.ofSeconds(genesis.blockIntervalSeconds()), clock.instant())) {
            throw CommandException.failed(
                    "the chain has its quorum of %d and produces blocks: there is nothing to recover. To replace a lost masternode, see docs/disaster-recovery.md"
                            .formatted(voters.quorum()));
        }
        if (!order.lost().isEmpty()) {
            return voters.lost(order.lost());
        }
        if (order.dryRun() && !silent.isEmpty()) {
            return silent;
        }
        throw CommandException.badInput(
                "name the voters that are gone for good with --lost; "
                        + (silent.isEmpty()
                                ? "all are connected: " + Voter.labels(voters.all())
                                : "these are silent: " + voters.arguments(silent)));
    }

    /** Whether all of the owner's voters run a release that can recover. Otherwise only a dry run continues. */
    private boolean canRecover(OwnNodes nodes, Voters voters) throws InterruptedException {
        for (Voter voter : own(voters)) {
            if (nodes.state(voter).isEmpty()) {
                String problem =
                        voter.label()
                                + " runs a release that cannot recover: add --image with version 1.1.0 or newer, or upgrade hand-run nodes first";
                if (!order.dryRun()) {
                    throw CommandException.failed(problem);
                }
                terminal.print(
                        order.image()
                                        .map(image ->
                                                "The survivors are upgraded to "
                                                        + image
                                                        + " first.")
                                        .orElse(problem)
                                + "\n");
                return false;
            }
        }
        return true;
    }

    /** The plan as of now; empty while the statement of another owner's survivor is missing. */
    private static Optional<RecoveryPlan> preview(
            OwnNodes nodes, Genesis genesis, List<Voter> survivors, StatementExchange exchange)
            throws InterruptedException {
        SharedPayments shared = new SharedPayments();
        List<Statement> statements = new ArrayList<>();
        for (Voter voter : survivors) {
            if (voter.reach() == Voter.Reachability.HERE) {
                Statement statement =
                        nodes.callWithRetry(
                                voter, node -> RecoveryCalls.preview(node, ids(survivors)));
                statements.add(shared.share(statement));
            } else {
                exchange.statement(voter)
                        .map(SignedStatement::statement)
                        .ifPresent(statements::add);
            }
        }
        return statements.size() == survivors.size()
                ? Optional.of(RecoveryPlan.of(genesis, statements, new Ed25519()))
                : Optional.empty();
    }

    private static String options(RecoveryAssessment assessment) {
        String options =
                (assessment.lost().isEmpty()
                                ? ""
                                : " --lost " + assessment.voters().arguments(assessment.lost()))
                        + (elsewhere(assessment).isEmpty() ? "" : " --file FILE")
                        + (assessment.shortfalls().isEmpty() ? "" : " --accept-data-loss");
        return options.isEmpty() ? "" : " and with" + options;
    }

    private static List<Voter> elsewhere(RecoveryAssessment assessment) {
        return assessment.survivors().stream()
                .filter(voter -> voter.reach() != Voter.Reachability.HERE)
                .toList();
    }

    private void requireSafe(RecoveryAssessment assessment) {
        if (!elsewhere(assessment).isEmpty() && order.file().isEmpty()) {
            throw CommandException.badInput(
                    "every survivor must take part, and these do not answer here: %s. Start them, add them to --lost, or exchange a --file with their owners"
                            .formatted(Voter.labels(elsewhere(assessment))));
        }
        if (!assessment.shortfalls().isEmpty() && !order.acceptLoss()) {
            throw CommandException.badInput(
                    "this recovery may lose blocks and reverse final payments: %s. Bring back more voters, or add --accept-data-loss"
                            .formatted(String.join("; ", assessment.shortfalls())));
        }
    }

    private void confirm(String question) throws IOException {
        if (!order.confirmed() && !(terminal.interactive() && terminal.confirm(question))) {
            throw CommandException.badInput("not confirmed: answer yes, or add --yes");
        }
    }

    /** Returns whether every survivor has made its statement. */
    private boolean declare(
            OwnNodes nodes, RecoveryAssessment assessment, StatementExchange exchange)
            throws InterruptedException {
        // A file that cannot be written must fail before any node stops voting.
        exchange.save();
        for (Voter voter : own(assessment.voters())) {
            boolean renew = exchange.needsNewStatement(voter);
            SignedStatement statement =
                    nodes.callWithRetry(
                            voter,
                            node ->
                                    RecoveryCalls.declare(
                                            node, ids(assessment.survivors()), renew));
            exchange.add(statement);
            terminal.printErr(voter.label() + " has stopped voting and made its statement");
        }
        return saveAndCheckComplete(
                exchange,
                "statements",
                assessment.survivors().stream()
                        .filter(voter -> exchange.statement(voter).isEmpty())
                        .toList());
    }

    private void sign(OwnNodes nodes, RecoveryAssessment assessment, StatementExchange exchange)
            throws IOException, InterruptedException {
        requireSafe(assessment);
        RecoveryId id = assessment.plan().orElseThrow().id();
        List<Voter> own = own(assessment.voters());
        for (Voter voter : own) {
            exchange.add(
                    nodes.call(voter, exchange.record(), RecoveryCalls.sign(order.acceptLoss())));
            terminal.printErr(voter.label() + " has signed the record");
        }
        // Accept before sharing the signatures: with them, any owner can complete the recovery.
        target.accept(id, names(assessment.lost()));
        if (saveAndCheckComplete(
                exchange,
                "signatures",
                assessment.survivors().stream()
                        .filter(voter -> !exchange.isSignedBy(voter))
                        .toList())) {
            for (Voter voter : own) {
                nodes.call(voter, exchange.record(), RecoveryCalls.complete(exchange.signatures()));
            }
            awaitBlocks(nodes, own, id);
        }
    }

    /** Saves the file, and returns whether every survivor has contributed. */
    private boolean saveAndCheckComplete(
            StatementExchange exchange, String what, List<Voter> missing) {
        exchange.save();
        if (!missing.isEmpty()) {
            terminal.print(
                    "\nNot finished: %s lacks the %s of %s. Pass it to their owner, who runs the same command."
                            .formatted(order.file().orElseThrow(), what, Voter.labels(missing)));
        }
        return missing.isEmpty();
    }

    private void awaitBlocks(OwnNodes nodes, List<Voter> own, RecoveryId id) {
        Predicate<Voter> advances =
                voter ->
                        nodes.status(voter)
                                .filter(status -> status.chain().height() > id.height())
                                .isPresent();
        if (!Poller.until(order.timeout(), () -> own.stream().allMatch(advances))) {
            throw new CommandException(
                    ExitCode.TIMED_OUT,
                    "recovery %s is committed, but no block has followed it within %d s: check that the survivors run and are connected"
                            .formatted(id, order.timeout().toSeconds()));
        }
        terminal.print(
                "\nThe chain was recovered at height %d and produces blocks."
                        .formatted(id.height()));
        terminal.print("Recovery ID: " + id);
        target.nextSteps(id).forEach(terminal::print);
    }

    private static List<NodeId> ids(List<Voter> voters) {
        return voters.stream().map(Voter::id).toList();
    }

    private static Map<NodeId, String> names(List<Voter> voters) {
        return voters.stream().collect(Collectors.toUnmodifiableMap(Voter::id, Voter::name));
    }
}
