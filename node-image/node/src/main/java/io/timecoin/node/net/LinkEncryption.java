package io.timecoin.node.net;

import io.netty.handler.ssl.SslHandler;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.peers.api.Direction;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Encrypts peer connections with TLS 1.3. Certificates are not checked: the inner handshake authenticates the peer, and
 * its signatures cover the channel {@link #binding}.
 */
final class LinkEncryption {
    private static final String PROTOCOL = "TLSv1.3";

    // Every release supports these. Each extra one costs a security policy check, and a group also
    // a key pair.
    private static final String CIPHER = "TLS_AES_128_GCM_SHA256";
    private static final String KEY_EXCHANGE = "x25519";
    private static final String SIGNATURE = "ed25519";

    /** Exceeds the seven-day limit of RFC 8446, so that the server issues no session ticket. */
    private static final Duration SESSION_LIFETIME = Duration.ofDays(8);

    /** Channel binding of TLS 1.3 (RFC 9266). */
    private static final String BINDING_LABEL = "EXPORTER-Channel-Binding";

    private static final int BINDING_LENGTH = 32;

    /** Sessions are never resumed, because every connection is bound to its own. */
    private static final int CACHED_SESSIONS = 1;

    private final SSLContext context;

    private LinkEncryption(SSLContext context) {
        this.context = context;
    }

    /** Generates a new key for this process, which takes about 100 ms. */
    static LinkEncryption create() {
        try {
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(
                    new KeyManager[] {EphemeralCertificate.create()}, new TrustManager[] {new TrustAllManager()}, null);
            context.getServerSessionContext().setSessionCacheSize(CACHED_SESSIONS);
            context.getClientSessionContext().setSessionCacheSize(CACHED_SESSIONS);
            context.getServerSessionContext().setSessionTimeout((int) SESSION_LIFETIME.toSeconds());
            return new LinkEncryption(context);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform lacks " + PROTOCOL, e);
        }
    }

    /** Creates the TLS handler of one connection. It has no timeout, because that of the inner handshake covers it. */
    TlsHandler newHandler(Direction direction) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(direction == Direction.OUTBOUND);
        SSLParameters only = new SSLParameters(new String[] {CIPHER}, new String[] {PROTOCOL});
        only.setNamedGroups(new String[] {KEY_EXCHANGE});
        only.setSignatureSchemes(new String[] {SIGNATURE});
        engine.setSSLParameters(only);
        TlsHandler handler = new TlsHandler(engine);
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    /** Returns the channel binding, a value known only to both ends. The TLS handshake must be complete. */
    static Bytes binding(SslHandler handler) throws SSLException {
        ExtendedSSLSession session = (ExtendedSSLSession) handler.engine().getSession();
        return Bytes.of(session.exportKeyingMaterialData(BINDING_LABEL, new byte[0], BINDING_LENGTH));
    }

    /** Accepts every certificate, because authentication does not rely on them. */
    private static final class TrustAllManager extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
