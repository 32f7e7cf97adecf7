package io.timecoin.wallet;

import java.time.Duration;
import java.util.Optional;

/** Whether a node sees enough voters to make a new transaction final. */
public sealed interface QuorumStatus {
    /** The answer of a node that knows of no outage. */
    QuorumStatus STEADY = new Present(Optional.empty());

    /**
     * There is a quorum.
     *
     * @param age how long the node has been connected to it; empty if it cannot tell
     */
    record Present(Optional<Duration> age) implements QuorumStatus {}

    /** There is none, for a reason that a user can read. */
    record Missing(String reason) implements QuorumStatus {}
}
