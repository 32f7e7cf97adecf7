package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.settings.LostList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostFileTest {
    private static final NodeId VOTER = NodeId.fromHex("ab".repeat(NodeId.LENGTH));

    @TempDir private Path folder;

    @Test
    void itNamesWhatAPlatformOrAnEditorHasWrittenAndNoneOnceItIsDeleted() throws Exception {
        Path path = Files.writeString(folder.resolve(LostList.FILE), LostList.render(List.of(VOTER.toHex())));
        WatchedFile<Set<NodeId>> file = LostFile.at(path);
        assertThat(file.readIfChanged()).contains(Set.of(VOTER));

        Files.delete(path);
        assertThat(file.readIfChanged()).contains(Set.of());

        Files.writeString(path, "\uFEFF" + "AB".repeat(NodeId.LENGTH) + " # gold-2\r\n\r\n");
        assertThat(file.readIfChanged()).contains(Set.of(VOTER));
    }

    @Test
    void aNameRefusesTheFile() throws Exception {
        Path path = Files.writeString(folder.resolve(LostList.FILE), VOTER.toHex() + "\ngold-2\n");

        assertThatThrownBy(LostFile.at(path)::readIfChanged)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("line 2", "node ID");
    }
}
