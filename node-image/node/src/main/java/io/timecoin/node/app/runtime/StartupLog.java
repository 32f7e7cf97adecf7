package io.timecoin.node.app.runtime;

import ch.qos.logback.classic.Level;
import io.timecoin.node.app.config.ListenAddress;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.NodeRole;
import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.log.LogConfigurator;
import io.timecoin.node.masternode.Membership;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the startup log lines: the node's identity, its addresses, and warnings about its setup. */
public final class StartupLog {
    private static final Logger LOG = LoggerFactory.getLogger("node");

    private StartupLog() {}

    /** Applies the configured log format and level. */
    public static void configure(NodeConfig.Log log) {
        LogConfigurator.use(log.format());
        setLevel(log.level());
    }

    static void setLevel(org.slf4j.event.Level level) {
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof ch.qos.logback.classic.Logger root) {
            root.setLevel(Level.convertAnSLF4JLevel(level));
        }
    }

    /**
     * @param membership the masternodes after the stored head
     */
    static void write(NodeSetup setup, Membership membership, InetSocketAddress p2p, InetSocketAddress rpc) {
        NodeConfig config = setup.config();
        NodeId id = NodeId.of(setup.signer().publicKey());
        LOG.atInfo()
                .addKeyValue("name", config.name())
                .addKeyValue("version", config.version())
                .addKeyValue("network", NodeConfig.nameOf(config.network()))
                .addKeyValue("genesis", setup.genesis().hash())
                .addKeyValue("nodeId", id)
                .addKeyValue("p2p", address(p2p))
                .addKeyValue("rpc", address(rpc))
                .addKeyValue("millisSinceProcessStart", sinceProcessStart().toMillis())
                .log("node started");
        setup.mismatchedNetwork()
                .ifPresent(network ->
                        LOG.atWarn()
                                .addKeyValue("configured", NodeConfig.nameOf(network))
                                .addKeyValue("genesis", NodeConfig.nameOf(setup.genesis().type()))
                                .log(
                                        "the configured network differs from the genesis, so all handshakes will fail; set network to match the genesis"));
        config.keepBlocks()
                .ifPresent(kept ->
                        LOG.atWarn()
                                .addKeyValue("keepBlocks", kept)
                                .log(
                                        "this node prunes old blocks: if all nodes do, a new"
                                                + " node can only start from a backup or snapshot;"
                                                + " keep at least one node unpruned"));
        // A mirror has a key of its own, which is never registered.
        if (setup.role() != NodeRole.MIRROR && !membership.registered().contains(setup.signer().publicKey())) {
            LOG.atWarn()
                    .addKeyValue("publicKey", setup.signer().publicKey())
                    .log(
                            "this key is not a masternode in the stored chain: the node only follows the chain until the key is registered");
        }
    }

    private static String address(InetSocketAddress address) {
        return new ListenAddress(address.getAddress().getHostAddress(), address.getPort()).toString();
    }

    private static Duration sinceProcessStart() {
        Instant now = Instant.now();
        return Duration.between(ProcessHandle.current().info().startInstant().orElse(now), now);
    }
}
