package io.timecoin.cli;

import io.timecoin.api.text.Secrets;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads the URL and the token with which a command reaches a node. No error quotes a token or a password. */
public final class RpcInput {
    private static final int MAX_PORT = 65_535;

    /** Precedes the secret in the {@code .cookie} that a node writes for Bitcoin Core clients. */
    private static final Pattern COOKIE_USER = Pattern.compile("^__cookie__:");

    private static final Pattern UNDERSCORE_IN_HOST = Pattern.compile("https?://([^/]*@)?[^/@:?]*_[^@]*");

    private RpcInput() {}

    /**
     * Parses the URL of a node.
     *
     * @throws CommandException with the cause, unless it is an HTTP or HTTPS URL that can be requested
     */
    public static URI url(String text) {
        try {
            URI uri = new URI(text.strip());
            if (uri.getHost() != null
                    && uri.getPort() <= MAX_PORT
                    && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri;
            }
        } catch (URISyntaxException e) {
            throw notAUrl(text, ": " + e.getReason().toLowerCase(Locale.ROOT));
        }
        throw notAUrl(text, "");
    }

    private static CommandException notAUrl(String text, String cause) {
        // Without a scheme, nothing marks where a password begins.
        String shown = Secrets.maskUrls(text.contains("://") ? text : text.replaceFirst("(?s).*@", "***@"));
        return CommandException.badInput(
                "\"%s\" is not the URL of a node, such as http://127.0.0.1:24101%s%s"
                        .formatted(shown, cause, advice(text.strip())));
    }

    private static String advice(String text) {
        if (UNDERSCORE_IN_HOST.matcher(text).matches()) {
            return "; Java's HTTP client refuses a host name with an underscore, so use the IP address or a name with a hyphen";
        }
        return text.contains("@")
                ? "; percent-encode the special characters of a password, or put the token into a file for --rpc-cookie"
                : "";
    }

    /**
     * Reads a node's cookie or token file, in any encoding that the node reads.
     *
     * @throws CommandException if the file is unreadable, or holds anything but one line of printable ASCII
     */
    public static String token(Path file) {
        String token;
        try {
            token = InputFile.secret(file, "token").strip();
        } catch (IOException e) {
            throw CommandException.failed(file + " cannot be read: " + e.getMessage());
        }
        if (token.contains("\n")) {
            throw CommandException.badInput(file + " has more than one line; a token file holds only the token");
        }
        if (!token.isEmpty() && !Secrets.fitsHeader(token)) {
            throw CommandException.badInput(
                    file
                            + " has a character that is not printable ASCII, perhaps an invisible one; copy the token again");
        }
        return COOKIE_USER.matcher(token).replaceFirst("");
    }
}
