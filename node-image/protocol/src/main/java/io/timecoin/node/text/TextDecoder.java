package io.timecoin.node.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** Decodes user-written text files as UTF-8 or UTF-16, detecting the encoding from the first two bytes. */
public final class TextDecoder {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextDecoder() {}

    /**
     * Decodes a whole file, removes its byte-order mark and normalizes line endings to LF.
     *
     * @throws IllegalArgumentException if the bytes are not valid text; the message gives the line number but no
     *     content, and can be appended to the file name
     */
    public static String decode(byte[] content) {
        Charset charset = charsetOf(content);
        ByteBuffer in = ByteBuffer.wrap(content);
        CharBuffer out = CharBuffer.allocate(in.remaining());
        CoderResult result = charset.newDecoder().decode(in, out, true);
        String text = out.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        // UTF-32, read as UTF-16, has zeros between its characters.
        int end = charset.equals(StandardCharsets.UTF_8) ? -1 : text.indexOf(0);
        if (result.isError() || end >= 0) {
            long line = text.chars().limit(end < 0 ? text.length() : end).filter(c -> c == '\n').count() + 1;
            throw new IllegalArgumentException(
                    "line %d is not %s text: save the file as UTF-8".formatted(line, charset.name()));
        }
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** UTF-16 begins with its byte-order mark, or with an ASCII character, which has one zero byte. */
    private static Charset charsetOf(byte[] content) {
        int first = content.length < 2 ? -1 : Byte.toUnsignedInt(content[0]);
        int second = content.length < 2 ? -1 : Byte.toUnsignedInt(content[1]);
        if (first == 0 || (first == 0xFE && second == 0xFF)) {
            return StandardCharsets.UTF_16BE;
        }
        return second == 0 || (first == 0xFF && second == 0xFE) ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }
}
