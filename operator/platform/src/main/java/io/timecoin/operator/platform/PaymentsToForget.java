package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders {@code spec.forgetPayments} and {@code forgetPaymentsBefore}. Like the {@link EndorsementList}, nodes find it
 * next to the peer list and reload it, and images before 1.7.0 ignore it.
 */
public final class PaymentsToForget {
    /** The file name, in the directory of the peer list. */
    public static final String FILE = "forget.txt";

    private PaymentsToForget() {}

    /** One transaction ID a line, and then the time; empty if the spec names nothing. */
    public static String render(TimeNetworkSpec spec) {
        return Stream.concat(
                        spec.forgetPayments().stream(),
                        Stream.ofNullable(spec.forgetPaymentsBefore()).map(time -> "before " + time))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }
}
