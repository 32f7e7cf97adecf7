package io.timecoin.operator.controller.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.crypto.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestTest {
    private static final Hash GENESIS = Hash.fromHex("11".repeat(32));
    private static final Hash HEAD = Hash.fromHex("22".repeat(32));
    private static final Manifest.Entry HASHES = new Manifest.Entry("block-hashes", 96, Hash.ZERO);

    private static final String FORMAT_1 =
            """
            {"format":1,"genesis":"%s","height":2,"head":"%s","files":[\
            {"name":"block-hashes","bytes":96,"sha256":"%s"},{"name":"chain/CURRENT","bytes":16,"sha256":"%s"}]}
            """
                    .formatted(GENESIS.toHex(), HEAD.toHex(), Hash.ZERO.toHex(), Hash.ZERO.toHex());

    @Test
    void format1IsWrittenAndRead() {
        Manifest manifest =
                new Manifest(GENESIS, 2, HEAD, List.of(HASHES, new Manifest.Entry("chain/CURRENT", 16, Hash.ZERO)));

        assertThat(new String(manifest.toJson(), UTF_8)).isEqualTo(FORMAT_1);
        assertThat(Manifest.parse(FORMAT_1.getBytes(UTF_8), GENESIS)).isEqualTo(manifest);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    chain/CURRENT | chain/../../key.pem | is not a file of a backup
                    chain/CURRENT | chain/..            | is not a file of a backup
                    chain/CURRENT | /etc/time/key.pem   | is not a file of a backup
                    chain/CURRENT | genesis.json        | has no database
                    "height":2    | "height":9          | does not match height 9
                    "height":2    | "height":null       | height is not a number
                    "head":"22    | "head":"            | head is not a hash
                    "genesis":"11 | "genesis":"33       | not a manifest of this chain
                    "format":1    | "format":2          | needs a newer operator
                    }]}           | }                   | not JSON
                    """)
    void anInvalidManifestIsRefused(String valid, String invalid, String problem) {
        byte[] json = FORMAT_1.replace(valid, invalid).getBytes(UTF_8);

        assertThatThrownBy(() -> Manifest.parse(json, GENESIS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void theLargestManifestThatIsWrittenCanBeRead() {
        Manifest.Entry longest = new Manifest.Entry("chain/" + "x".repeat(64), Manifest.MAX_FILE_BYTES, HEAD);
        List<Manifest.Entry> files = new ArrayList<>(Collections.nCopies(Manifest.MAX_FILES, longest));
        files.add(HASHES);

        assertThat(new Manifest(GENESIS, 2, HEAD, files).toJson().length).isLessThan(Manifest.MAX_BYTES);
    }
}
