package io.timecoin.node.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BytesTest {
    @Test
    void theyAreOrderedAndEqualAsTheirArraysWhateverTheirLengthsAndSigns() {
        List<Bytes> all =
                Stream.of(
                                "",
                                "00",
                                "0000",
                                "00000000",
                                "0000000000",
                                "00000000ff",
                                "000000ff",
                                "00ff",
                                "7f",
                                "80",
                                "ffffffff",
                                "ffffffff00")
                        .map(Bytes::fromHex)
                        .toList();

        for (Bytes one : all) {
            for (Bytes other : all) {
                int order = Integer.signum(Arrays.compareUnsigned(one.toArray(), other.toArray()));
                assertThat(Integer.signum(one.compareTo(other))).as("%s against %s", one, other).isEqualTo(order);
                assertThat(one.equals(other)).as("%s equals %s", one, other).isEqualTo(order == 0);
            }
        }
    }
}
