package io.timecoin.timecli.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QrCodeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "time:TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm",
                "time:TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm?amount=12345678901.12345678"
            })
    void whatIsShownReadsAsTheText(String text) throws Exception {
        List<String> rows =
                QrCode.lines(text).stream()
                        .map(line -> line.replace(QrCode.BLACK_ON_WHITE, "").replace(QrCode.RESET, ""))
                        .toList();
        int size = rows.getFirst().length() - 2 * QrCode.MARGIN;
        BitMatrix modules = new BitMatrix(size);
        for (int y = 0; y < size; y++) {
            for (int x = 0; x < size; x++) {
                String row = rows.get((y + QrCode.MARGIN) / 2);
                int halves = QrCode.HALVES.indexOf(row.charAt(x + QrCode.MARGIN));
                if ((halves >> (y % 2) & 1) == 1) {
                    modules.set(x, y);
                }
            }
        }

        assertThat(new Decoder().decode(modules).getText()).isEqualTo(text);
        assertThat(rows).allMatch(row -> row.length() == rows.getFirst().length());
        assertThat(rows.getFirst()).isBlank().hasSizeLessThan(80);
    }
}
