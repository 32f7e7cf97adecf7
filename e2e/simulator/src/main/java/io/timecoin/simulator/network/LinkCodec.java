package io.timecoin.simulator.network;

import io.timecoin.node.wire.CanonicalForm;
import io.timecoin.node.wire.ConnectionMessage;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import java.util.Optional;

/** Passes messages through the product's codec, and checks that no limit refuses what an honest node sends. */
final class LinkCodec {
    private record Sent(Message message, Encoding encoding, Parsed parsed) {}

    private final MessageCodec codec = new MessageCodec();

    /** A broadcast is parsed once for all its receivers. */
    private Optional<Sent> last = Optional.empty();

    /** Returns the message as its receiver parses it, or empty if that refuses the line. */
    @SuppressWarnings("ReferenceEquality") // comparing the content would cost as much as parsing it
    Optional<Message> carry(Endpoint from, Message message, Encoding encoding) {
        // A hello must have a key that is on the curve, and simulated keys are only hashes.
        if (message instanceof ConnectionMessage.Handshake || message instanceof ConnectionMessage.Ack) {
            return Optional.of(message);
        }
        if (last.filter(sent -> sent.message() == message && sent.encoding() == encoding).isEmpty()) {
            last = Optional.of(new Sent(message, encoding, codec.parse(codec.encode(message, encoding))));
            if (from instanceof VirtualNode sender && !sender.isByzantine()) {
                faultOf(last.orElseThrow().parsed())
                        .ifPresent(fault -> {
                            throw new Violation(
                                    "%s sends a %s that is refused: %s".formatted(sender, message.name(), fault));
                        });
            }
        }
        return last.orElseThrow().parsed() instanceof Parsed.Ok(Message parsed)
                ? Optional.of(parsed)
                : Optional.empty();
    }

    private static Optional<String> faultOf(Parsed parsed) {
        return switch (parsed) {
            case Parsed.Ok(Message message) -> CanonicalForm.faultOf(message);
            case Parsed.Refused(_, String detail) -> Optional.of(detail);
        };
    }
}
