package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.EndorsementsFile;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.NodeId;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the endorsements file and passes changes to the event loop. */
final class EndorsementsWatcher {
    private static final Logger LOG = LoggerFactory.getLogger("chain");

    private final EndorsementsFile file;
    private final Inbox inbox;

    private EndorsementsWatcher(EndorsementsFile file, Inbox inbox) {
        this.file = file;
        this.inbox = inbox;
    }

    /** Returns the polling thread, which ends when it is interrupted. */
    static Thread start(EndorsementsFile file, Inbox inbox) {
        return Thread.ofVirtual()
                .name("endorsements-file")
                .start(new EndorsementsWatcher(file, inbox)::run);
    }

    private void run() {
        try {
            while (true) {
                poll();
                Thread.sleep(PeersWatcher.INTERVAL);
            }
        } catch (InterruptedException stopped) {
            // The node is shutting down.
        }
    }

    private void poll() {
        try {
            file.readIfChanged().ifPresent(this::publish);
        } catch (ConfigException e) {
            LOG.warn(
                    "cannot load the endorsements file; keeping the previous list: {}",
                    e.getMessage());
        }
    }

    private void publish(Set<NodeId> masternodes) {
        LOG.atInfo()
                .addKeyValue("masternodes", masternodes.size())
                .log("the list of endorsements has changed");
        inbox.add(new NodeEvent.Endorsed(masternodes));
    }
}
