package io.timecoin.timecli.wallet.payment;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Renders text as a QR code that can be scanned from a terminal with any colour scheme. */
final class QrCode {
    /** Block characters for two stacked modules, indexed by which are dark: none, upper, lower, both. */
    static final String HALVES = " ▀▄█";

    /** Width of the quiet zone in modules, which scanners need to locate the code. */
    static final int MARGIN = 4;

    static final String BLACK_ON_WHITE = "\u001b[38;5;16;48;5;231m";
    static final String RESET = "\u001b[0m";

    private QrCode() {}

    /** Renders a text of at most a few hundred characters. */
    static List<String> lines(String text) {
        ByteMatrix modules;
        try {
            modules = Encoder.encode(text, ErrorCorrectionLevel.M).getMatrix();
        } catch (WriterException e) {
            throw new IllegalArgumentException("too long for a QR code: " + text, e);
        }
        int end = modules.getWidth() + MARGIN;
        return IntStream.iterate(-MARGIN, y -> y < end, y -> y + 2)
                .mapToObj(y ->
                        IntStream.range(-MARGIN, end)
                                .map(x -> dark(modules, x, y) + 2 * dark(modules, x, y + 1))
                                .mapToObj(halves -> HALVES.substring(halves, halves + 1))
                                .collect(Collectors.joining("", BLACK_ON_WHITE, RESET)))
                .toList();
    }

    private static int dark(ByteMatrix modules, int x, int y) {
        boolean inside = x >= 0 && y >= 0 && x < modules.getWidth() && y < modules.getHeight();
        return inside ? modules.get(x, y) : 0;
    }
}
