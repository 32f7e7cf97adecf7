package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.LogLevelFile;
import io.timecoin.node.app.config.NodeConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Makes the log level of the process follow the {@link LogLevelFile}, until it is closed. */
public final class LiveLogLevel implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("node");

    private final CloseStack open = new CloseStack();

    public LiveLogLevel(NodeConfig config) {
        new FileWatcher(open).watch("log level", LOG, LogLevelFile.of(config)::readIfChanged, LiveLogLevel::change);
    }

    private static void change(Level level) {
        Runnable announce = () -> LOG.atInfo().addKeyValue("logLevel", level).log("the log level has changed");
        // The line must pass whichever of the two levels lets it.
        if (LOG.isInfoEnabled()) {
            announce.run();
            StartupLog.setLevel(level);
        } else {
            StartupLog.setLevel(level);
            announce.run();
        }
    }

    @Override
    public void close() {
        open.close();
    }
}
