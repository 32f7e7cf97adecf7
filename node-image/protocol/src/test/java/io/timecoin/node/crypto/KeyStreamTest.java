package io.timecoin.node.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

class KeyStreamTest {
    private static final Hash OTHER = Sha256.hash(Bytes.utf8("other"));

    private final KeyStream stream = new KeyStream(40);

    /** The first block is test case 14 of the GCM specification; the rest was computed by another program. */
    @Test
    void itIsThatOfAesInCounterMode() {
        ByteBuffer image = ByteBuffer.allocate(40).order(ByteOrder.LITTLE_ENDIAN);
        image.asLongBuffer().put(stream.of(Hash.ZERO));
        Bytes found = Bytes.of(image);

        assertThat(found.length()).isEqualTo(40);
        assertThat(found.slice(0, 16).toHex()).isEqualTo("cea7403d4d606b6e074ec5d3baf39d18");
        assertThat(found.slice(32, 40).toHex()).isEqualTo("dd4ab1284d4ae17b");
    }

    @Test
    void aKeyHasTheSameStreamAgain() {
        long[] first = stream.of(Hash.ZERO).clone();

        assertThat(stream.of(Hash.ZERO)).isEqualTo(first);
        assertThat(stream.of(OTHER)).isNotEqualTo(first);
        assertThat(stream.of(Hash.ZERO)).isEqualTo(first);
    }
}
