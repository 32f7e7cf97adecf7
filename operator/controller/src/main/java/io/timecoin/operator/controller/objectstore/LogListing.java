package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.backup.LogName;
import java.time.Instant;
import java.util.Optional;

/**
 * What the listing of one branch's log says, in constant memory.
 *
 * @param last its highest entry
 * @param keys the keys that were written last
 * @param number the highest of any object
 * @param began when its oldest object was written, by the store's clock
 * @param written when its newest one was
 */
record LogListing(Optional<LogName> last, Optional<LogName> keys, long number, Instant began, Instant written) {
    static final LogListing EMPTY = new LogListing(Optional.empty(), Optional.empty(), 0, Instant.MAX, Instant.MIN);

    LogListing with(LogName name, Instant time) {
        Optional<LogName> one = Optional.of(name);
        return new LogListing(
                name.isEntry() ? last.filter(known -> known.compareTo(name) > 0).or(() -> one) : last,
                name.isEntry() ? keys : keys.filter(known -> known.number() > name.number()).or(() -> one),
                Math.max(number, name.number()),
                time.isBefore(began) ? time : began,
                time.isAfter(written) ? time : written);
    }
}
