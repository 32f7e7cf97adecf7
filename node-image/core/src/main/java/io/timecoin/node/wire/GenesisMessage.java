package io.timecoin.node.wire;

import java.util.ArrayList;
import java.util.List;

/**
 * Messages with which a node that knows only the genesis hash downloads the genesis document. They are sent only to
 * peers that announced {@link Capability#GENESIS}.
 */
public sealed interface GenesisMessage extends Message {
    /** Requests the network's genesis settings. */
    record GetGenesis() implements GenesisMessage {}

    /**
     * The response to {@link GetGenesis}. The receiver must verify it against the genesis hash.
     *
     * @param parts chunks of the JSON settings, to be concatenated; the settings of a large network exceed the limit
     *     for a single string
     */
    record GenesisText(List<String> parts) implements GenesisMessage {
        public GenesisText {
            parts = List.copyOf(parts);
        }

        /** Splits the text into chunks, never within a surrogate pair. */
        public static GenesisText of(String text) {
            List<String> parts = new ArrayList<>();
            int start = 0;
            while (start < text.length()) {
                int end = Math.min(start + WireLimits.TEXT, text.length());
                if (Character.isHighSurrogate(text.charAt(end - 1))) {
                    end--;
                }
                parts.add(text.substring(start, end));
                start = end;
            }
            return new GenesisText(parts);
        }

        /** Returns the concatenated text. */
        public String settings() {
            return String.join("", parts);
        }
    }
}
