package io.timecoin.node.app;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.util.List;
import java.util.stream.Stream;

/**
 * A DNS resolver in which every name is first unknown, then resolves, then changes its address. Its main method looks
 * up a name after the node's own setup, in a separate process because the JVM fixes its DNS cache policy once.
 */
public final class MovedNames extends InetAddressResolverProvider {
    private static final List<String> ADDRESSES = List.of("", "127.0.0.1", "127.0.0.2");

    public static void main(String[] arguments) {
        Main.execute("--version");
        ADDRESSES.forEach(_ -> System.out.println(lookUp()));
    }

    private static String lookUp() {
        try {
            return InetAddress.getAllByName("gold-0.test")[0].getHostAddress();
        } catch (UnknownHostException e) {
            return "unknown";
        }
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new Moving(configuration.builtinResolver());
    }

    @Override
    public String name() {
        return "moved names";
    }

    private static final class Moving implements InetAddressResolver {
        private final InetAddressResolver others;
        private int asked;

        private Moving(InetAddressResolver others) {
            this.others = others;
        }

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            if (!host.endsWith(".test")) {
                return others.lookupByName(host, policy);
            }
            String address = ADDRESSES.get(asked++);
            if (address.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return Stream.of(InetAddress.ofLiteral(address));
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return others.lookupByAddress(address);
        }
    }
}
