package io.timecoin.node.wire;

import io.timecoin.node.crypto.PublicKey;
import java.util.List;

/**
 * Messages with which masternodes coordinate shutdowns (consensus.md, Stopping). They are sent only to peers that
 * announced {@link Capability#STOPPING}.
 */
public sealed interface StopMessage extends Message {
    /**
     * Requests permission for the sender to shut down.
     *
     * @param number sequence number, greater than that of earlier requests
     * @param staying how many masternodes must remain without the sender
     * @param lacking how many of those the previous request was short of; 0 if it found enough
     */
    record AskToStop(long number, int staying, int lacking) implements StopMessage {}

    /**
     * The response to {@link AskToStop}.
     *
     * @param agrees whether the sender grants the request; it grants only one at a time
     * @param stays whether the sender is signing blocks and sees enough other signers without the requester
     * @param gone masternodes that have just stopped, and may have answered earlier that they stay
     */
    record StopAnswer(long number, boolean agrees, boolean stays, List<PublicKey> gone) implements StopMessage {
        public StopAnswer {
            gone = List.copyOf(gone);
        }
    }

    /** Withdraws a shutdown request and releases its grants; the sender keeps running for now. */
    record StopWithdrawn(long number) implements StopMessage {}

    /** The sender's last message before it shuts down. */
    record Goodbye() implements StopMessage {}
}
