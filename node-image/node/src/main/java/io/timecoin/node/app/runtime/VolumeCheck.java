package io.timecoin.node.app.runtime;

import io.timecoin.api.file.Fsync;
import io.timecoin.node.core.event.DiskState;
import io.timecoin.node.settings.VolumeNotice;
import io.timecoin.node.settings.VolumeNotice.Origin;
import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the data directory may be an outdated copy, by comparing the volume that it names with the one that
 * the platform names (backup-reference.md, Replaced claims). Thread-safe.
 */
final class VolumeCheck {
    /**
     * Exists once the volume of this Pod is verified: a claim cannot be replaced under a Pod, so a restarted container
     * needs no operator. It is not in {@code /tmp}, because Velero restores the files of an emptyDir into a new Pod.
     */
    static final Path POD_MEMORY = Path.of("/dev/shm/time-volume-verified");

    /** The file in the data directory that names the volume on which the data was last known to be current. */
    static final String ID_FILE = "volume-id";

    /** In bytes; more than any ID has. */
    private static final int MAX_ID_SIZE = 256;

    private static final Logger LOG = LoggerFactory.getLogger("store");

    private final Path idFile;
    private final Optional<Path> podMemory;
    private final Consumer<DiskState> core;
    private boolean isVerified;
    private Optional<String> volume = Optional.empty();

    /**
     * @param podMemory see {@link #POD_MEMORY}; empty outside a Pod
     * @param expectsNotice whether the platform has announced a notice
     * @param core receives what becomes known after the start
     */
    VolumeCheck(Path dataDir, Optional<Path> podMemory, boolean expectsNotice, Consumer<DiskState> core) {
        this.idFile = dataDir.resolve(ID_FILE);
        this.podMemory = podMemory;
        this.core = core;
        this.isVerified = !expectsNotice || podMemory.filter(Files::exists).isPresent();
    }

    /** Whether the data may be taken as it is. Until then, the key must act as after a lost disk. */
    synchronized boolean isVerified() {
        return isVerified;
    }

    /** Handles a platform's notice, which may be repeated. */
    synchronized void told(VolumeNotice notice) {
        boolean isNews = volume.isEmpty();
        volume = Optional.of(notice.id());
        Optional<String> named = named();
        boolean isOwn = named.map(notice.id()::equals).orElse(notice.origin() != Origin.REPLACED);
        if (isOwn && notice.origin() == Origin.FIRST) {
            core.accept(DiskState.FIRST);
        } else if (!isVerified && (isOwn || notice.origin() == Origin.VOUCHED)) {
            core.accept(DiskState.CURRENT);
        } else if (!isVerified) {
            if (isNews) {
                LOG.atWarn()
                        .addKeyValue("volume", notice.id())
                        .addKeyValue("previous", named.orElse("unknown"))
                        .log("the volume was replaced, so the node acts as after a lost disk");
            }
            return;
        }
        settle();
    }

    /** Handles a platform that sends no notices any more, such as an operator that was rolled back. */
    synchronized void noticesEnded() {
        if (!isVerified && volume.isEmpty()) {
            isVerified = true;
            core.accept(DiskState.CURRENT);
        }
    }

    /** Records that the data is current, also because the node has waited until nothing that it may lack matters. */
    synchronized void settle() {
        isVerified = true;
        try {
            if (volume.isPresent() && !volume.equals(named())) {
                Path fresh = Files.writeString(idFile.resolveSibling(ID_FILE + ".new"), volume.get() + "\n");
                Fsync.rename(fresh, idFile);
            }
            if (podMemory.isPresent()) {
                Files.writeString(podMemory.get(), "");
            }
        } catch (IOException e) {
            LOG.warn(
                    "cannot record that the volume is verified, so the next start may wait again: {}",
                    FileErrors.describe(e));
        }
    }

    /** A file that cannot be read names a volume that matches none. */
    private Optional<String> named() {
        try (InputStream in = Files.newInputStream(idFile)) {
            return Optional.of(new String(in.readNBytes(MAX_ID_SIZE), StandardCharsets.US_ASCII).strip());
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("unreadable: " + FileErrors.describe(e));
        }
    }
}
