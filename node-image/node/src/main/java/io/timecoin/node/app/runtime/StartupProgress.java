package io.timecoin.node.app.runtime;

import io.timecoin.node.rpc.RpcServer;
import io.timecoin.node.rpc.StartWait;
import io.timecoin.node.rpc.http.HttpServer;
import io.timecoin.node.rpc.tls.ServerCertificate;
import io.timecoin.node.status.StartStep;
import io.timecoin.node.store.ProgressListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accompanies the steps of a start that take longer as the chain grows, such as a rebuild. From the first report on,
 * the RPC port answers that the node is live but not ready, and how far it is. A start without such a step opens
 * nothing.
 */
final class StartupProgress implements ProgressListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("node");

    /** A step can take hours, and each new text is a line in the log and a change of the network's status. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    private final InetSocketAddress listen;
    private final Supplier<Optional<ServerCertificate>> tls;
    private final BooleanSupplier isStopping;
    private final ProgressListener printer;
    private Optional<HttpServer> server = Optional.empty();
    private StartStep step = new StartStep("", 0);
    private volatile StartWait announced = new StartWait("", Optional.empty());

    StartupProgress(
            InetSocketAddress listen,
            Supplier<Optional<ServerCertificate>> tls,
            BooleanSupplier isStopping,
            LongSupplier nanoTime) {
        this.listen = listen;
        this.tls = tls;
        this.isStopping = isStopping;
        this.printer = new ProgressPrinter(this::announce, nanoTime, REPORT_INTERVAL);
    }

    /**
     * {@inheritDoc}
     *
     * @throws CancellationException if the node is asked to stop
     * @throws UncheckedIOException if the RPC port cannot be bound
     */
    @Override
    public void report(String subject, double done) {
        if (isStopping.getAsBoolean()) {
            throw new CancellationException("stopped at " + ProgressPrinter.share(subject, done));
        }
        boolean isNew = !subject.equals(step.name());
        step = new StartStep(subject, (int) (done * 100));
        if (isNew) {
            announce(ProgressPrinter.share(subject, done));
        }
        printer.report(subject, done);
        if (server.isEmpty()) {
            try {
                server = Optional.of(RpcServer.startWaiting(listen, tls, () -> announced));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void announce(String progress) {
        announced = new StartWait(progress, Optional.of(step));
        LOG.info("starting: {}", progress);
    }

    /** Frees the RPC port. */
    @Override
    public void close() {
        server.ifPresent(HttpServer::close);
        server = Optional.empty();
    }
}
