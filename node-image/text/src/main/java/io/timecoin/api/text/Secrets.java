package io.timecoin.api.text;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Recognizes the secrets in what a user has typed, so that an error message can leave them out. */
public final class Secrets {
    /** Up to the last {@code @} of the line, because a password that was not percent-encoded may contain anything. */
    private static final Pattern USER_PART = Pattern.compile("://.*@");

    private static final Pattern QUERY = Pattern.compile("(://[^\\s?]*\\?)[^\\s\"']+");

    /** Has a beginning or an extension that tokens, keys and recovery phrases lack. */
    private static final Pattern FILE_NAME = Pattern.compile("[/.~$].*|.*\\.[a-z]{2,6}");

    private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]+");

    private Secrets() {}

    /** Masks the user, password and query of the URLs in a text, also of malformed ones. */
    public static String maskUrls(String text) {
        return QUERY.matcher(USER_PART.matcher(text).replaceAll("://***@")).replaceAll("$1***");
    }

    /** Whether a text that should name a file may be a token, key or passphrase instead. */
    public static boolean mayBeSecret(String name) {
        File folder = new File(name).getParentFile();
        return !name.isEmpty() && !FILE_NAME.matcher(name).matches() && (folder == null || !folder.isDirectory());
    }

    /** Whether a secret's file is missing, and its name may be the secret itself. */
    public static boolean isInPlaceOf(Path file) {
        return !Files.exists(file) && mayBeSecret(file.toString());
    }

    /**
     * Returns the error message for a file of which {@link #isInPlaceOf} holds.
     *
     * @param what the kind of secret, such as {@code token}
     */
    public static String noSuchFile(String what) {
        return "there is no such %s file: give the path of a file, not the %s itself. The value is not shown, because it may be secret"
                .formatted(what, what);
    }

    /**
     * Whether a token is one line of printable ASCII. HTTP clients refuse other headers with an error that quotes them.
     */
    public static boolean fitsHeader(String token) {
        return HEADER_VALUE.matcher(token).matches();
    }
}
