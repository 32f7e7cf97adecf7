package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.platform.kubernetes.StoreOptions;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.ProxySelector;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An HTTP proxy between a Job and its object store. */
record EgressProxy(String host, int port) {
    private static final Pattern URL =
            Pattern.compile("http://([A-Za-z0-9][-.A-Za-z0-9]*|\\[[0-9A-Fa-f:]+]):(\\d{1,5})/?");

    /** Parses a proxy URL. The error message omits the URL, which may contain a password. */
    static EgressProxy parse(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > Location.MAX_PORT) {
            throw new ObjectStoreException(
                    "the object store's proxy is invalid: write http://host:port, without credentials");
        }
        return new EgressProxy(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    /**
     * Routes the HTTP requests of the whole process, which runs one transfer. The SDK's own proxy setting would miss
     * the STS client of a workload identity, and cannot log in for a TLS tunnel.
     */
    void install() {
        ProxySelector.setDefault(ProxySelector.of(InetSocketAddress.createUnresolved(host, port)));
        String user = System.getenv(StoreOptions.PROXY_USERNAME);
        String password = System.getenv(StoreOptions.PROXY_PASSWORD);
        if (user == null || password == null) {
            return;
        }
        // By default the JDK refuses Basic authentication for tunnels.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
        Authenticator.setDefault(
                new Authenticator() {
                    @Override
                    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                        return getRequestorType() == RequestorType.PROXY
                                ? new PasswordAuthentication(user, password.toCharArray())
                                : null;
                    }
                });
    }

    String url() {
        return "http://" + host + ":" + port;
    }
}
