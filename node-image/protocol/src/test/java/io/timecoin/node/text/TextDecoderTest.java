package io.timecoin.node.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextDecoderTest {
    private static final String MARK = "\uFEFF";
    private static final String TEXT = "# für vier\nname: gold-0 \uD83D\uDE00\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theEncodingIsSeenWithAndWithoutItsMark(String name) {
        Charset charset = Charset.forName(name);

        assertThat(TextDecoder.decode((MARK + TEXT).getBytes(charset))).isEqualTo(TEXT);
        assertThat(TextDecoder.decode(TEXT.getBytes(charset))).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-32LE", "UTF-32BE"})
    void anotherUnicodeEncodingIsRefused(String name) {
        assertThatThrownBy(() -> TextDecoder.decode((MARK + TEXT).getBytes(Charset.forName(name))))
                .hasMessageStartingWith("line 1 is not ")
                .hasMessageEndingWith("save the file as UTF-8");
    }

    @Test
    void everyLineEndsTheSameWay() {
        assertThat(TextDecoder.decode("a\r\nb\rc\n\r\n".getBytes(StandardCharsets.UTF_8))).isEqualTo("a\nb\nc\n\n");
    }

    @Test
    void shortTextsAreRead() {
        assertThat(TextDecoder.decode(new byte[0])).isEmpty();
        assertThat(TextDecoder.decode(new byte[] {'a'})).isEqualTo("a");
        assertThat(TextDecoder.decode(MARK.getBytes(StandardCharsets.UTF_16LE))).isEmpty();
    }

    @Test
    void theLineThatIsInAnotherCodePageIsNamedAndNotShown() {
        byte[] latin1 = "a: b\r\n# für vier".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> TextDecoder.decode(latin1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("line 2 is not UTF-8 text: save the file as UTF-8");
    }

    @Test
    void aTextThatWasCutWithinACharacterIsRefused() {
        assertThatThrownBy(() -> TextDecoder.decode(new byte[] {'a', '\n', (byte) 0xC3}))
                .hasMessageStartingWith("line 2 is not UTF-8 text");
        assertThatThrownBy(() -> TextDecoder.decode(new byte[] {(byte) 0xFF, (byte) 0xFE, 'a'}))
                .hasMessageStartingWith("line 1 is not UTF-16LE text");
    }
}
