package io.timecoin.operator.platform;

import io.timecoin.node.chain.Transaction;
import java.util.Map;

/**
 * Persists the registration and deregistration transactions of masternodes, so that they outlive the process that
 * signed them. They are not secret.
 */
public interface RegistrationStore {
    /** Returns the last transaction of each masternode, by name. */
    Map<String, Transaction> all();

    /** Replaces a masternode's last transaction, and returns once it is durable. */
    void persist(String masternode, Transaction transaction);
}
