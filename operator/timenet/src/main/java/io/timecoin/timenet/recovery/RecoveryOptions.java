package io.timecoin.timenet.recovery;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The owner's options for a recovery.
 *
 * @param lost names or node IDs of the permanently lost voters; if empty, a dry run assumes the silent ones
 * @param image the image to upgrade the survivors to first
 * @param file the file in which several owners collect statements and signatures
 * @param acceptLoss whether blocks and final payments may be lost
 * @param confirmed whether to skip the confirmation prompt
 * @param timeout the wait for the first block after the recovery
 */
public record RecoveryOptions(
        List<String> lost,
        Optional<String> image,
        Optional<Path> file,
        boolean dryRun,
        boolean acceptLoss,
        boolean confirmed,
        Duration timeout) {

    public RecoveryOptions {
        lost = List.copyOf(lost);
    }
}
