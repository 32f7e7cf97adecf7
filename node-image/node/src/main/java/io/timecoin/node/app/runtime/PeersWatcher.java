package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.PeersFile;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.PeerEvent;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the peers file and passes changes to the event loop, so that they need no restart. */
final class PeersWatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("peers");

    /** Fast enough for manual edits, and negligible beside Kubernetes' own delay of up to a minute. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private final PeersFile file;
    private final PeersFile advertised;
    private final Inbox inbox;
    private final Thread thread;

    private PeersWatcher(PeersFile file, Inbox inbox) {
        this.file = file;
        this.advertised = file.advertised();
        this.inbox = inbox;
        this.thread = Thread.ofVirtual().name("peers-file").unstarted(this::run);
    }

    static PeersWatcher start(PeersFile file, Inbox inbox) {
        PeersWatcher watch = new PeersWatcher(file, inbox);
        watch.thread.start();
        return watch;
    }

    private void run() {
        try {
            while (true) {
                poll();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException stopped) {
            // The node is shutting down.
        }
    }

    private void poll() {
        try {
            file.readIfChanged().ifPresent(this::publish);
            advertised.readIfChanged().ifPresent(this::advertise);
        } catch (ConfigException e) {
            LOG.warn("cannot load the peers file; keeping the previous list: {}", e.getMessage());
        }
    }

    private void publish(List<ConfiguredPeer> peers) {
        LOG.atInfo().addKeyValue("peers", peers.size()).log("the list of peers has changed");
        inbox.add(new NodeEvent.Peers(new PeerEvent.PeersConfigured(peers)));
    }

    private void advertise(List<ConfiguredPeer> nodes) {

        LOG.atInfo()
                .addKeyValue("addresses", nodes.size())
                .log("the advertised addresses have changed");
        inbox.add(new NodeEvent.Peers(new PeerEvent.Advertised(nodes)));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
