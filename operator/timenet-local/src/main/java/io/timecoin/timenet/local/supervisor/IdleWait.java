package io.timecoin.timenet.local.supervisor;

import io.timecoin.cli.Poller;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.local.process.ProcessStep;
import io.timecoin.timenet.state.NetworkFolder;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Postpones the next reconcile of a healthy network while nothing changes and nobody reads its status. The nodes share
 * the supervisor's cores, so each reconcile delays payments.
 *
 * @param processes returns the current state of all masternodes' processes
 */
record IdleWait(NetworkFolder network, Supplier<List<ProcessStep.Facts>> processes) {

    /**
     * Returns when the spec or a process has changed, a reader has deleted {@link NetworkFolder#idleMarker}, or the
     * limit has passed.
     *
     * @param desiredAt {@link NetworkFolder#desiredAt} before the last reconcile
     * @param observed the processes before the last reconcile
     */
    void await(long desiredAt, List<ProcessStep.Facts> observed, Duration limit) {
        StateFiles.writeTransient(network.idleMarker(), "");
        try {
            Poller.until(
                    limit,
                    new PollIntervals(observed.size()).processCheck(),
                    () ->
                            !Files.exists(network.idleMarker())
                                    || network.desiredAt() != desiredAt
                                    || !processes.get().equals(observed));
        } finally {
            StateFiles.delete(network.idleMarker());
        }
    }
}
