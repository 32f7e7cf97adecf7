package io.timecoin.simulator.actor;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.simulator.network.VirtualNode;

/** Tells from the chain when a draining voter may refuse payments although it owes little. */
public final class Drains {
    private Drains() {}

    /**
     * Whether the voter drains, and one block could not hold its debts together with the payments of its head.
     *
     * @param debtBytes the serialized size of the payments that it owes now
     */
    public static boolean hasOverflowed(VirtualNode voter, long debtBytes, Capacity capacity) {
        return voter.core().finality().lockStatus().closing()
                && debtBytes + paymentBytesOfHead(voter) > capacity.maxBlockBytes();
    }

    private static long paymentBytesOfHead(VirtualNode voter) {
        return voter.block(voter.height()).stream()
                .flatMap(head -> head.block().transactions().stream().skip(1))
                .mapToLong(Bincode::size)
                .sum();
    }
}
