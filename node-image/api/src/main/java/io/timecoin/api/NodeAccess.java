package io.timecoin.api;

import io.timecoin.api.text.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A node's JSON-RPC endpoint and the credentials for it.
 *
 * @param uri the HTTP or HTTPS address, such as {@code http://127.0.0.1:24101}; behind a reverse proxy, with the path
 *     that leads to the node's {@code /}. Its user and password are sent as Basic authentication if there is no {@code
 *     secret}
 * @param secret the content of the node's cookie or token file
 * @param authorities the CA certificates to trust for an {@code https} address; if empty, the JDK's are used
 */
public record NodeAccess(URI uri, Optional<String> secret, List<X509Certificate> authorities) {
    private static final String HEADER = "Authorization";

    public NodeAccess {
        authorities = List.copyOf(authorities);
    }

    /** Trusts the certificate authorities of the JDK. */
    public NodeAccess(URI uri, Optional<String> secret) {
        this(uri, secret, List.of());
    }

    /**
     * Returns a copy that trusts only the CA certificates in this PEM file.
     *
     * @throws IOException if the file cannot be read or holds no certificate
     */
    public NodeAccess trusting(Path caFile) throws IOException {
        try (InputStream in = Files.newInputStream(caFile)) {
            List<X509Certificate> read =
                    CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (read.isEmpty()) {
                throw new IOException("no PEM certificate: the file is empty");
            }
            return new NodeAccess(uri, secret, read);
        } catch (CertificateException e) {
            throw new IOException("no PEM certificate: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the address of one of the node's routes. It keeps the path and the query of {@link #uri}.
     *
     * @param route the path on the node itself, such as {@code /status}
     */
    public URI resolve(String route) {
        return resolve(uri.getScheme(), route);
    }

    private URI resolve(String scheme, String route) {
        String prefix = uri.getRawPath().replaceFirst("/$", "");
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return URI.create(scheme + "://" + uri.getRawAuthority() + prefix + route + query);
    }

    HttpClient.Builder client() {
        HttpClient.Builder client = HttpClient.newBuilder();
        return authorities.isEmpty() ? client : client.sslContext(trust());
    }

    private SSLContext trust() {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry("ca-" + store.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every JDK has TLS and a key store in memory", e);
        }
    }

    /** Returns the value of the {@code Authorization} header, if there are credentials. It is always a legal value. */
    public Optional<String> authorization() {
        // Base64 carries the tokens that a header cannot, and a node accepts any user name.
        return secret.map(String::strip)
                .map(token -> Secrets.fitsHeader(token) ? "Bearer " + token : basic(":" + token))
                .or(() -> Optional.ofNullable(uri.getUserInfo()).map(NodeAccess::basic));
    }

    private static String basic(String user) {
        String pair = user.contains(":") ? user : user + ":";
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    HttpRequest.Builder request() {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        authorization().ifPresent(value -> request.header(HEADER, value));
        return request;
    }

    WebSocket.Builder authorize(WebSocket.Builder socket) {
        authorization().ifPresent(value -> socket.header(HEADER, value));
        return socket;
    }

    URI socketUri() {
        return resolve(uri.getScheme().equals("https") ? "wss" : "ws", "/ws");
    }

    /** Omits the secret, and the URL's password and query. */
    @Override
    public String toString() {
        return Secrets.maskUrls(uri.toString());
    }
}
