package io.timecoin.node.app.config;

import io.timecoin.api.text.PathText;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a node from starting a chain in a folder such as {@code $HOME}, where a start from elsewhere would not find it.
 */
public final class DataDirCheck {
    private DataDirCheck() {}

    /**
     * Checks the data directory's path. This is no part of reading the settings, because a preflight has no data.
     *
     * @throws ConfigException if the path is probably a mistake, unless the folder already holds data
     */
    public static void require(NodeConfig config) throws ConfigException {
        Path folder = config.dataDir();
        Optional<String> mistake = PathText.mistakeInNew(folder);
        if (mistake.isPresent() && !holdsData(folder)) {
            throw new ConfigException(
                    "dataDir: \"%s\" %s; write the full path, or begin it with ~/".formatted(folder, mistake.get()));
        }
    }

    private static boolean holdsData(Path folder) {
        if (folder.toString().isEmpty()) {
            // The current folder, which has other files too.
            return Files.isDirectory(Path.of("chain"));
        }
        File[] entries = folder.toFile().listFiles();
        return entries != null && entries.length > 0;
    }
}
