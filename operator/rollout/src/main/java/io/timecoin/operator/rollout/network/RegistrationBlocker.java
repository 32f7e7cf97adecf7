package io.timecoin.operator.rollout.network;

/**
 * Describes why a masternode cannot be registered or deregistered yet.
 *
 * @param lacksCoins whether a user must provide collateral or fees; any other cause is retried
 * @param message a human-readable description of what it waits for
 */
public record RegistrationBlocker(boolean lacksCoins, String message) {}
