package io.timecoin.timenet.local;

import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.console.Console;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The web console of a local network, served by its supervisor. */
public final class ServedConsole implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServedConsole.class);

    private final Optional<Console> console;

    private ServedConsole(Optional<Console> console) {
        this.console = console;
    }

    /**
     * The console's stored port and key, readable only by the owner.
     *
     * @param key authorizes changes; it survives restarts, so that saved URLs keep working
     */
    record ConsoleRecord(int port, String key) {}

    /** Starts the console on the network's port, or any free one if that is taken. Failure is only logged. */
    public static ServedConsole start(CliContext context, NetworkFolder network) {
        ConsoleView view = new ConsoleView(context, network);
        String key = record(network).map(ConsoleRecord::key).orElseGet(Console::newKey);
        try {
            Console console = start(view, key, context);
            StateFiles.write(network.console(), new ConsoleRecord(console.address().getPort(), key));
            LOG.info("the console of network {} is at {}", network.name(), console.address());
            return new ServedConsole(Optional.of(console));
        } catch (IOException e) {
            LOG.warn("network {} has no console: {}", network.name(), e.getMessage());
            StateFiles.delete(network.console());
            return new ServedConsole(Optional.empty());
        }
    }

    private static Console start(ConsoleView view, String key, CliContext context) throws IOException {
        try {
            return Console.start(view, view.network().ports().console(), key, context.clock());
        } catch (IOException taken) {
            return Console.start(view, 0, key, context.clock());
        }
    }

    private static Optional<ConsoleRecord> record(NetworkFolder network) {
        return StateFiles.readTransient(network.console(), ConsoleRecord.class);
    }

    /** Returns the read-only console URL; empty while no supervisor runs. */
    public static Optional<URI> address(NetworkFolder network) {
        return served(network).map(known -> Console.address(known.port()));
    }

    /** Returns the console URL with the key that authorizes changes. */
    public static Optional<URI> addressWithKey(NetworkFolder network) {
        return served(network).map(known -> Console.addressWithKey(known.port(), known.key()));
    }

    private static Optional<ConsoleRecord> served(NetworkFolder network) {
        return new SupervisorProcess(network).running().flatMap(_ -> record(network));
    }

    @Override
    public void close() {
        console.ifPresent(Console::close);
    }
}
