package io.timecoin.api.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps secrets out of messages, wherever a user has put them. It masks what has the form of a credential in any text,
 * and those values of the input that look like a secret. A passphrase of a few ordinary words cannot be told from other
 * input, so the places that take one must not quote it at all.
 */
public final class SecretMask {
    /** What a message shows in place of a secret. */
    public static final String MASK = "***";

    /** Masks only what has the form of a credential. */
    public static final SecretMask BY_FORM = new SecretMask(List.of());

    /** A key of age or PEM. The latter may be cut off, or have its line ends escaped. */
    private static final Pattern PRIVATE_KEY =
            Pattern.compile(
                    "(?i:AGE-(?:SECRET-KEY|PLUGIN)-[A-Z0-9-]{20,})"
                            + "|-*BEGIN [A-Z ]{0,20}PRIVATE KEY-*[\\w+/=\\s\\\\]*+(?:-+END [A-Z ]{0,20}PRIVATE KEY-+)?");

    /** A JSON Web Token, a node's cookie, and the password of a URL, also of one that was read as a path. */
    private static final Pattern CREDENTIAL =
            Pattern.compile(
                    "\\beyJ[\\w-]{8,}+\\.[\\w-]++\\.[\\w-]*|(?<=__cookie__:)\\w{8,}|(?<=://|:/)[^\\s/:@\"]++:[^\\s\"]+(?=@(?!sha256:))");

    private static final Pattern RECOVERY_PHRASE = Pattern.compile("(?:[a-z]{3,8}\\s+){11,23}[a-z]{3,8}");

    /** One word in the alphabet of hex, Base64 or a UUID, as long as the shortest token, and no path. */
    private static final Pattern TOKEN = Pattern.compile("(?:Bearer )?[\\w+][\\w+/=.-]{15,}");

    /** Names that people choose have no run of this length that mixes digits and letters. */
    private static final Pattern LONG_RUN = Pattern.compile("[A-Za-z0-9+/]{12,}");

    private static final Pattern PASSWORD =
            Pattern.compile("(?=.*[a-z])(?=.*[A-Z])(?=.*[0-9])(?=.*[!#$%&*^?])[^\\s:]{8,128}");

    /** Addresses, public keys of age and file names look random, and are public. */
    private static final Pattern PUBLIC = Pattern.compile("TIME[01]\\w{20,40}|age1\\w+|.*\\.[a-z]{2,6}");

    private final List<Pattern> values;

    private SecretMask(List<Pattern> values) {
        this.values = values;
    }

    /** Returns the mask for messages about this input. */
    public static SecretMask forInput(Collection<String> input) {
        return ofSecrets(input.stream().filter(SecretMask::looksSecret).toList());
    }

    /** Returns a mask for values that are known to be secret. */
    public static SecretMask ofSecrets(Collection<String> secrets) {
        return new SecretMask(
                secrets.stream()
                        .map(String::strip)
                        .filter(secret -> !secret.isEmpty())
                        .flatMap(secret -> Stream.of(secret, secret.replaceAll("\\s", ""), secret.replace("\n", "\\n")))
                        .distinct()
                        // A value that contains another is masked whole.
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(spelling -> Pattern.compile(spelling, Pattern.LITERAL | Pattern.CASE_INSENSITIVE))
                        .toList());
    }

    /** Whether the text contains a private key of age or in PEM. */
    public static boolean hasPrivateKey(String text) {
        return PRIVATE_KEY.matcher(text).find();
    }

    /** Whether a value has a key or a credential, or looks like a token, a recovery phrase or a generated password. */
    public static boolean looksSecret(String value) {
        String text = value.strip();
        return hasPrivateKey(text)
                || CREDENTIAL.matcher(text).find()
                || RECOVERY_PHRASE.matcher(text).matches()
                || PASSWORD.matcher(text).matches()
                || isToken(text);
    }

    private static boolean isToken(String text) {
        return TOKEN.matcher(text).matches()
                && !PUBLIC.matcher(text).matches()
                && LONG_RUN.matcher(text)
                        .results()
                        .anyMatch(run ->
                                run.group().chars().anyMatch(Character::isDigit)
                                        && run.group().chars().anyMatch(Character::isLetter));
    }

    /** Returns the message with {@value #MASK} in place of each secret. */
    public String apply(String message) {
        String masked = message;
        for (Pattern value : values) {
            masked = value.matcher(masked).replaceAll(MASK);
        }
        return CREDENTIAL.matcher(PRIVATE_KEY.matcher(masked).replaceAll(MASK)).replaceAll(MASK);
    }
}
