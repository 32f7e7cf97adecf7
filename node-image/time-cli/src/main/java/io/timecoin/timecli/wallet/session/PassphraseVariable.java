package io.timecoin.timecli.wallet.session;

import io.timecoin.node.crypto.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads the passphrase variable from the raw environment. {@link System#getenv} decodes with the locale's charset,
 * which loses non-ASCII characters in the C locale.
 */
final class PassphraseVariable {
    static final String NAME = "TIME_WALLET_PASSPHRASE";

    /** The environment as NUL-terminated bytes; on Linux only. */
    private static final Path ENVIRONMENT = Path.of("/proc/self/environ");

    private PassphraseVariable() {}

    static Optional<String> read() throws IOException {
        Optional<String> decoded = Optional.ofNullable(System.getenv(NAME));
        return decoded.isPresent() && Files.isReadable(ENVIRONMENT)
                ? raw().filter(PassphraseVariable::isValidUtf8).or(() -> decoded)
                : decoded;
    }

    private static Optional<String> raw() throws IOException {
        String start = NAME + "=";
        String all = new String(Files.readAllBytes(ENVIRONMENT), StandardCharsets.ISO_8859_1);
        return Arrays.stream(all.split("\0"))
                .filter(variable -> variable.startsWith(start))
                .map(variable -> variable.substring(start.length()))
                .map(value -> Bytes.of(value.getBytes(StandardCharsets.ISO_8859_1)).toUtf8())
                .findFirst();
    }

    /** Whether the bytes were valid UTF-8; if not, the locale's decoding is used. */
    private static boolean isValidUtf8(String text) {
        return text.indexOf('\uFFFD') < 0;
    }
}
