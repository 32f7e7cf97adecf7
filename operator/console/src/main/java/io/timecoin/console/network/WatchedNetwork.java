package io.timecoin.console.network;

import io.timecoin.api.NodeAccess;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.NodeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** Gives the console access to a network on its platform. Each call reads the current state. */
public interface WatchedNetwork {
    /** Returns how long a node may take to give its status. */
    default Duration statusTimeout() {
        return NodeClient.TIMEOUT;
    }

    /** Returns the resource, with its spec and its latest status. */
    TimeNetwork resource();

    /** Returns the events as lines of {@code <time> <reason>: <message>}, oldest first. */
    List<String> events();

    /** Returns the RPC endpoints of the masternodes by name, including those that are down. */
    SortedMap<String, NodeAccess> nodes();

    /** Returns the masternodes that a user has stopped with {@code timenet stop}. */
    List<String> stopped();

    /** Returns the options that make a {@code timenet} command act on this network, each after a space. */
    String commandOptions();

    /**
     * Requests a change, and returns before it is complete.
     *
     * @throws RefusedException if the change is not possible, or no longer {@linkplain ChangeRequest#requireAsOffered
     *     as offered}
     */
    void change(ChangeRequest request) throws IOException, RefusedException;
}
