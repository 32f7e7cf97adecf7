package io.timecoin.timecli.wallet.history;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats CSV lines (RFC 4180), with protection against spreadsheet formula injection. */
final class Csv {
    /** Matches the start of a formula, also after white space and in full-width characters. */
    private static final Pattern FORMULA = Pattern.compile("^[\\s\\p{Z}\\p{C}]*[=+\\-@＝＋－＠]");

    private static final Pattern SPECIAL = Pattern.compile("[\",\\r\\n]");

    private Csv() {}

    static String line(List<String> cells) {
        return cells.stream().map(Csv::cell).collect(Collectors.joining(","));
    }

    /** Quotes a cell; a leading apostrophe makes a spreadsheet treat a formula as text. */
    private static String cell(String text) {
        String safe = FORMULA.matcher(text).find() ? "'" + text : text;
        return SPECIAL.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }
}
