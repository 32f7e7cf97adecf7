package io.timecoin.api.text;

import java.util.Locale;

/**
 * The programs write English, with the digits 0 to 9 in every locale: scripts parse the text, and some of it is URLs.
 */
public final class TextLocale {
    private TextLocale() {}

    /** Makes formatting independent of the user's locale. Call it first in {@code main}. */
    public static void install() {
        Locale.setDefault(Locale.ROOT);
    }
}
