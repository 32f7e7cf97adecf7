package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.crypto.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndorsementsFileTest {
    private static final String ID = "01".repeat(32);

    @TempDir private Path directory;

    @Test
    void theListFollowsTheFileAndIsEmptyWithoutIt() throws Exception {
        Path path = directory.resolve(EndorsementsFile.NAME);
        WatchedFile<Set<NodeId>> file = EndorsementsFile.at(path);
        assertThat(file.readIfChanged()).isEmpty();

        Files.writeString(path, "- id: " + ID + "\n  name: guest-0\n");
        assertThat(file.readIfChanged()).contains(Set.of(NodeId.fromHex(ID)));
        assertThat(file.readIfChanged()).isEmpty();

        Files.delete(path);
        assertThat(file.readIfChanged()).contains(Set.of());
    }

    @ParameterizedTest
    @CsvSource({
        "name: a, endorsed.yaml",
        "peersFile: DIR/shared/peers.yaml, shared/endorsed.yaml",
        "endorsementsFile: DIR/guests.yaml, guests.yaml"
    })
    void theFileIsBesideThePeersOrTheConfigurationUnlessItIsSet(String settings, String expected) throws Exception {
        Path file = Files.writeString(directory.resolve("node.yaml"), settings.replace("DIR", directory.toString()));

        assertThat(ConfigReader.read(file, Map.of(), Map.of()).endorsementsFile())
                .isEqualTo(directory.resolve(expected));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id: 01 | must be a list of {id, name}",
                "[{id: guest}] | [0].id: \"guest\" is not a node id",
                "[guest] | [0]: must be {id, name}"
            })
    void aBadFileIsReportedOnce(String text, String problem) throws Exception {
        Path path = Files.writeString(directory.resolve(EndorsementsFile.NAME), text);
        WatchedFile<Set<NodeId>> file = EndorsementsFile.at(path);

        assertThatThrownBy(file::readIfChanged).hasMessageContainingAll(path.toString(), problem);
        assertThat(file.readIfChanged()).isEmpty();
    }
}
