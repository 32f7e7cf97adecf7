package io.timecoin.node.app.config;

import io.timecoin.api.text.Secrets;
import io.timecoin.node.address.PeerAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the {@code host:port} of a setting, and names the mistakes that people paste. */
final class AddressSettings {
    private static final Pattern HOST = Pattern.compile("[\\w.:%-]+");

    private AddressSettings() {}

    /** Like {@link PeerAddress#parse}. */
    static PeerAddress parse(String text) {
        if (text.contains("://")) {
            throw new IllegalArgumentException(
                    "\"%s\" is a URL; write only host:port".formatted(Secrets.maskUrls(text)));
        }
        return PeerAddress.parse(text);
    }

    /** Returns why nobody can connect to an address, if its form shows that. */
    static Optional<String> mistake(PeerAddress address) {
        if (HOST.matcher(address.host()).matches()) {
            return Optional.empty();
        }
        return Optional.of(
                address.host().contains("@")
                        ? "has an @, so it names no host; write only host:port, and a peer's ID under id"
                        : "has a character that no host name has, such as a blank, a quotation mark or $");
    }
}
