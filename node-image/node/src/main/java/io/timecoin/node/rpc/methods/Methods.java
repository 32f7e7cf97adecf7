package io.timecoin.node.rpc.methods;

import io.timecoin.node.rpc.jsonrpc.Method;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists all JSON-RPC methods except those for subscriptions. */
public final class Methods {
    private Methods() {}

    /**
     * Returns the methods that query the given node.
     *
     * @param served selects the enabled methods by name; {@code rpc.discover} lists only those
     */
    public static List<Method> of(NodeQuery node, Predicate<String> served) {
        return Stream.of(
                        ChainMethods.of(node),
                        CoinMethods.of(node),
                        TransferMethod.of(node),
                        OutputSetMethod.of(node),
                        TransactionMethods.of(node),
                        MempoolMethods.of(node),
                        FinalityMethods.of(node),
                        BitcoinMethods.of(node),
                        NetworkMethods.of(node),
                        MasternodeMethods.of(node),
                        RecoveryMethods.of(node),
                        ControlMethods.of(node, served))
                .flatMap(List::stream)
                .toList();
    }
}
