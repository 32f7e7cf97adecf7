package io.timecoin.operator.rollout.network;

import java.util.List;

/** The result of calling the wallet's methods on a masternode, as a client would. */
public sealed interface ClientService {
    /**
     * The node has answered.
     *
     * @param refusesToken whether it has refused every client token, so that the methods were called with its own
     * @param unserved the methods that it lacks, forbids or fails on
     */
    record Answered(boolean refusesToken, List<String> unserved) implements ClientService {
        public Answered {
            unserved = List.copyOf(unserved);
        }
    }

    /**
     * The calls got no answer that shows what the node serves.
     *
     * @param cause one line, such as {@code connection refused}
     * @param isBusy whether a load of real clients may explain it
     */
    record Unanswered(String cause, boolean isBusy) implements ClientService {}
}
