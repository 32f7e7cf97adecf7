package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import java.util.List;

/**
 * One payee of a payment.
 *
 * @param amount units of 10^-8 TIME
 */
public record Recipient(Address address, long amount) {
    static long total(List<Recipient> recipients) {
        return recipients.stream().mapToLong(Recipient::amount).reduce(0, Math::addExact);
    }
}
