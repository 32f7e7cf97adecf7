package io.timecoin.node.wire;

import java.util.ArrayList;
import java.util.List;

/**
 * How a node that knows only the hash of its genesis comes to the text. They go only to peers that announced {@link
 * Capability#GENESIS}: others do not know their names.
 */
public sealed interface GenesisMessage extends Message {
    /** Asks for the settings of the network. */
    record GetGenesis() implements GenesisMessage {}

    /**
     * The answer to {@link GetGenesis}. Nothing says that it is true but its hash.
     *
     * @param parts of the settings in JSON, to be joined; no text on the wire may be as long as the settings of a large
     *     network
     */
    record GenesisText(List<String> parts) implements GenesisMessage {
        public GenesisText {
            parts = List.copyOf(parts);
        }

        /** The text in as many parts as it needs, none of which ends within a character. */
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

        /** The whole text. */
        public String settings() {
            return String.join("", parts);
        }
    }
}
