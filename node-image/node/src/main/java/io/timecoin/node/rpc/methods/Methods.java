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
                        new ChainMethods(node).methods(),
                        new CoinMethods(node, new KeptCounts(System::nanoTime)).methods(),
                        new TransferMethod(node).methods(),
                        OutputSetMethod.of(node, System::nanoTime),
                        new TransactionMethods(node).methods(),
                        new SearchMethod(node).methods(),
                        new MempoolMethods(node).methods(),
                        new FinalityMethods(node).methods(),
                        new BitcoinMethods(node).methods(),
                        new NetworkMethods(node).methods(),
                        new MasternodeMethods(node).methods(),
                        RecoveryMethods.of(node, Runtime.getRuntime().maxMemory()),
                        new ControlMethods(node).methods(served))
                .flatMap(List::stream)
                .toList();
    }
}
