package io.timecoin.node.status;

import java.util.List;
import java.util.Locale;

/**
 * The format of {@link NodeStatus#join()}: {@code time-join:NETWORK/GENESIS/HEIGHT/HASH/ADDRESS,ADDRESS}, followed by
 * {@code /recovered/ID,ID} on a chain that was recovered.
 */
public final class JoinString {
    public static final String PREFIX = "time-join:";

    /** Precedes the IDs of the recoveries. */
    public static final String RECOVERED = "/recovered/";

    private JoinString() {}

    /**
     * Formats a join string. IPv6 addresses lose their brackets, which a shell would expand.
     *
     * @param height of a recent block
     * @param hash of that block
     * @param addresses of nodes, each {@code host:port}
     * @param recoveries IDs of the chain's recoveries, which a joining node accepts
     */
    public static String of(
            String network,
            String genesisHash,
            long height,
            String hash,
            List<String> addresses,
            List<String> recoveries) {
        String chain =
                PREFIX
                        + String.join(
                                "/",
                                network.toLowerCase(Locale.ROOT),
                                genesisHash,
                                Long.toString(height),
                                hash,
                                String.join(",", addresses).replaceAll("[\\[\\]]", ""));
        return recoveries.isEmpty() ? chain : chain + RECOVERED + String.join(",", recoveries);
    }
}
