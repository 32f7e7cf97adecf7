package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.GenesisLoader;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.SetupFiles;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.GenesisDiscovery;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.log.NodeLog;
import io.timecoin.node.loop.EventLoop;
import io.timecoin.node.loop.LoopClock;
import io.timecoin.node.loop.TickLimits;
import io.timecoin.node.net.NetworkSettings;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.rpc.RpcServer;
import io.timecoin.node.rpc.StartWait;
import io.timecoin.node.rpc.http.HttpServer;
import io.timecoin.node.store.error.FileErrors;
import io.timecoin.node.wire.Capability;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the genesis from peers before the first start of a node that knows only its hash. */
public final class GenesisBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger("node");

    private GenesisBootstrap() {}

    /** Returns once the genesis is on disk. If it is missing, blocks until a peer supplies it. */
    public static void ensure(NodeConfig config, LoopClock clock)
            throws ConfigException, IOException, InterruptedException {
        if (GenesisLoader.find(config).isEmpty()) {
            ensure(config, SetupFiles.read(config), clock);
        }
    }

    /** Does the same for a caller that has already loaded the node's files. */
    static void ensure(NodeConfig config, SetupFiles files, LoopClock clock)
            throws ConfigException, IOException, InterruptedException {
        if (GenesisLoader.find(config).isPresent()) {
            return;
        }
        Hash wanted = config.genesisHash().orElseThrow();
        LOG.atInfo().addKeyValue("genesis", wanted).log("asking the peers for the genesis");
        Genesis genesis = fetch(config, files, wanted, clock);
        try {
            GenesisLoader.persist(config, genesis);
        } catch (IOException e) {
            throw new ConfigException("the genesis cannot be written to dataDir: " + FileErrors.describe(e));
        }
        LOG.atInfo().addKeyValue("network", genesis.network()).log("genesis received");
    }

    private static Genesis fetch(NodeConfig config, SetupFiles files, Hash wanted, LoopClock clock)
            throws ConfigException, IOException, InterruptedException {
        try (CloseStack open = new CloseStack()) {
            AtomicReference<String> refusal = new AtomicReference<>("");
            HttpServer rpc =
                    RpcServer.startWaiting(
                            config.rpc().listen().toSocket(),
                            files.rpcCredentials()::certificate,
                            () ->
                                    new StartWait(
                                            "asking the peers for the genesis " + wanted + refusal.get(),
                                            Optional.empty()));
            open.onClose(rpc::close);
            PeerGateway gateway =
                    new PeerGateway(NetworkSettings.defaults(config.p2pListen().toSocket()), config.p2pEncryption());
            open.onClose(gateway.network()::shutdown);

            LocalNode local =
                    new LocalNode(
                            files.signer(),
                            config.name(),
                            config.version(),
                            NodeConfig.nameOf(config.network()),
                            wanted,
                            clock.now().toEpochMilli(),
                            List.of(Capability.COMPACT, Capability.REFUSALS),
                            config.p2pAdvertise());
            GenesisDiscovery search = new GenesisDiscovery(config.peerSettings(), local, files.signatures());
            gateway.configurePeers(files.peers(), files.peersFile(), new FileWatcher(open));
            NodeLog log = new NodeLog(clock::now);
            new EventLoop(
                            search,
                            _ -> {},
                            acts -> {
                                gateway.perform(acts);
                                acts.forEach(act -> report(act, log));
                                refusal.set(search.refusal().map(said -> "; " + said.summary()).orElse(""));
                            },
                            gateway.inbox(),
                            clock,
                            TickLimits.DEFAULT)
                    .run();
            return search.found().orElseThrow();
        }
    }

    private static void report(NodeAction act, NodeLog log) {
        switch (act) {
            case NodeAction.NetworkAction _ -> {}
            case NodeReport report -> log.write(report);
            // There are no clients and no store yet.
            case NodeAction.Answer _,
                    NodeAction.RecoveryAnswered _,
                    NodeAction.PrepareCommit _,
                    NodeAction.SaveAddresses _,
                    NodeAction.Notify _ -> {}
        }
    }
}
