package io.timecoin.timenet.local;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.LocalNodes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.wallet.OwnedKey;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;

/** Provides the funding key and the running nodes of a local test network. */
public record LocalFunds(CliContext context, NetworkFolder network) implements Funds {
    /** Returns the RPC addresses of the running nodes; fails if there is none. */
    public List<URI> nodes() {
        List<URI> running = new LocalNodes(context).running(network.path());
        if (running.isEmpty()) {
            throw CommandException.notFound("no masternode of " + network.name() + " runs; timenet up brings it up");
        }
        return running;
    }

    /** The suppliers reread the cookie, which changes when a node restarts. */
    @Override
    public List<Supplier<NodeAccess>> access() {
        LocalNodes local = new LocalNodes(context);
        return nodes().stream().<Supplier<NodeAccess>>map(uri -> () -> local.access(uri)).toList();
    }

    @Override
    public OwnedKey key() {
        String pem =
                StateFiles.readText(network.fundingKey())
                        .orElseThrow(() ->
                                CommandException.notFound(
                                        "network "
                                                + network.name()
                                                + " has no funding key: it is not a test network, or"
                                                + " was created before the faucet existed (timenet"
                                                + " down --data -n "
                                                + network.name()
                                                + ", then up)"));
        return OwnedKey.of(MasternodeKey.parse(pem).seed());
    }

    @Override
    public void close() {}

    @Override
    public Hold lock() {
        return StateLock.acquire(network.fundingLock(), LOCK_TIMEOUT)
                .<Hold>map(lock -> lock::close)
                .orElseThrow(() -> Funds.lockTimedOut(network.name()));
    }
}
