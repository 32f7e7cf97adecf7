package io.timecoin.operator.rollout.network;

import java.time.Instant;
import java.util.Optional;

/**
 * One Pod or process of a masternode.
 *
 * @param id distinguishes it from its predecessor: the Pod's UID, or the PID and start time
 * @param revision the ID of the revision that it runs
 * @param startedAt the start of the container or process; earlier responses are ignored
 * @param restarts the restart count at this revision
 * @param digest the registry digest of the image that it runs, if the platform knows one
 */
public record Instance(String id, String revision, Instant startedAt, int restarts, Optional<String> digest) {
    /** Creates an instance whose image has no known digest. */
    public Instance(String id, String revision, Instant startedAt, int restarts) {
        this(id, revision, startedAt, restarts, Optional.empty());
    }
}
