package io.timecoin.operator.controller.jobs;

import com.exceptionfactory.jagged.framework.armor.ArmoredDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** An owner's key pair, as {@code age-keygen} writes it. */
public record AgeKey(String recipient, String identity) {
    public static AgeKey generate() throws GeneralSecurityException {
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        return new AgeKey(pair.getPublic().toString(), pair.getPrivate().toString());
    }

    /** Does what {@code age --decrypt | gunzip} does. */
    public String open(String file) throws GeneralSecurityException, IOException {
        try (InputStream in =
                new GZIPInputStream(
                        Channels.newInputStream(
                                new ArmoredDecryptingChannelFactory()
                                        .newDecryptingChannel(
                                                Channels.newChannel(
                                                        new ByteArrayInputStream(
                                                                file.getBytes(StandardCharsets.US_ASCII))),
                                                List.of(
                                                        X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(
                                                                identity)))))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
