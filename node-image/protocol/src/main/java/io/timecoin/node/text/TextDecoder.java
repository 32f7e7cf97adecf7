package io.timecoin.node.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Decodes user-written text files as UTF-8, UTF-16 or UTF-32, detecting the encoding from the first bytes (YAML 1.2,
 * section 5.2).
 */
public final class TextDecoder {
    /** A wildcard that matches any byte. */
    private static final int ANY = -1;

    /** An encoding and its leading bytes, of which the first {@code markLength} are the byte-order mark. */
    private record Encoding(Charset charset, int markLength, List<Integer> beginning) {
        Encoding(Charset charset, int markLength, Integer... beginning) {
            this(charset, markLength, List.of(beginning));
        }

        boolean matches(byte[] text) {
            if (text.length < beginning.size()) {
                return false;
            }
            for (int i = 0; i < beginning.size(); i++) {
                int expected = beginning.get(i);
                if (expected != ANY && expected != Byte.toUnsignedInt(text[i])) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Order matters: the UTF-32 mark starts with the UTF-16 one. Without a mark, the first character must be ASCII. */
    private static final List<Encoding> ENCODINGS =
            List.of(
                    new Encoding(StandardCharsets.UTF_32BE, 4, 0, 0, 0xFE, 0xFF),
                    new Encoding(StandardCharsets.UTF_32BE, 0, 0, 0, 0, ANY),
                    new Encoding(StandardCharsets.UTF_32LE, 4, 0xFF, 0xFE, 0, 0),
                    new Encoding(StandardCharsets.UTF_32LE, 0, ANY, 0, 0, 0),
                    new Encoding(StandardCharsets.UTF_16BE, 2, 0xFE, 0xFF),
                    new Encoding(StandardCharsets.UTF_16BE, 0, 0, ANY),
                    new Encoding(StandardCharsets.UTF_16LE, 2, 0xFF, 0xFE),
                    new Encoding(StandardCharsets.UTF_16LE, 0, ANY, 0),
                    new Encoding(StandardCharsets.UTF_8, 3, 0xEF, 0xBB, 0xBF),
                    new Encoding(StandardCharsets.UTF_8, 0));

    private TextDecoder() {}

    /**
     * Decodes a whole file, removes its byte-order mark and normalizes line endings to LF.
     *
     * @throws IllegalArgumentException if the bytes are not valid text; the message gives the line number but no
     *     content, and can be appended to the file name
     */
    public static String decode(byte[] content) {
        Encoding encoding = ENCODINGS.stream().filter(known -> known.matches(content)).findFirst().orElseThrow();
        ByteBuffer in = ByteBuffer.wrap(content);
        in.position(encoding.markLength());
        CharBuffer out = CharBuffer.allocate(in.remaining());
        CoderResult result = encoding.charset().newDecoder().decode(in, out, true);
        String text = out.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        if (result.isError()) {
            throw new IllegalArgumentException(
                    "line "
                            + (text.chars().filter(c -> c == '\n').count() + 1)
                            + " is not "
                            + encoding.charset().name()
                            + " text: save the file as UTF-8");
        }
        return text;
    }
}
