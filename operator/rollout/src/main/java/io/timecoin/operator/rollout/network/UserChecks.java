package io.timecoin.operator.rollout.network;

import java.util.Map;

/**
 * The results of the checks that look at a network as its users do. A platform makes them only during a rollout.
 *
 * @param clients by name, what the masternodes that report a status serve to clients
 */
public record UserChecks(Map<String, ClientService> clients, CheckJobResult job) {
    /** The results of a platform that makes no such checks. */
    public static final UserChecks NONE = new UserChecks(Map.of(), new CheckJobResult.Unsupported());

    public UserChecks {
        clients = Map.copyOf(clients);
    }
}
