package io.timecoin.operator.platform;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders {@code spec.forgetPayments}. Like the {@link EndorsementList}, nodes find it next to the peer list and reload
 * it, and images before 1.7.0 ignore it.
 */
public final class ForgetList {
    /** The file name, in the directory of the peer list. */
    public static final String FILE = "forget.txt";

    private ForgetList() {}

    /** One transaction ID a line. */
    public static String render(List<String> txids) {
        return txids.stream().map(txid -> txid + "\n").collect(Collectors.joining());
    }
}
