package io.timecoin.simulator.network;

import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Models limited bandwidth: a node's messages leave in sequence, each delayed by its encoded size. */
final class Uplinks {
    private final LinkConditions conditions;
    private final MessageCodec codec = new MessageCodec();
    private final Map<Endpoint, Instant> busyUntil = new HashMap<>();

    /** A broadcast is encoded once for all its receivers. */
    private Optional<Message> last = Optional.empty();

    private long lastBits;

    Uplinks(LinkConditions conditions) {
        this.conditions = conditions;
    }

    /** Queues a message, and returns when its last byte leaves the node. */
    Instant send(Endpoint from, Message message, Instant now) {
        if (conditions.uplink().isEmpty()) {
            return now;
        }
        if (last.filter(message::equals).isEmpty()) {
            last = Optional.of(message);
            lastBits = (long) Byte.SIZE * codec.encode(message, Encoding.CBOR).length;
        }
        Instant free = busyUntil.getOrDefault(from, now);
        Instant sent =
                (free.isAfter(now) ? free : now)
                        .plus(Duration.ofSeconds(lastBits).dividedBy(conditions.uplink().getAsLong()));
        busyUntil.put(from, sent);
        return sent;
    }
}
