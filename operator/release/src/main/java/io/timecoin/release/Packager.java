package io.timecoin.release;

import io.timecoin.timenet.image.Architecture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/** Writes the host packages of a release. It needs a built checkout and takes minutes, so tests replace it. */
interface Packager {
    /**
     * Writes the packages into a directory.
     *
     * @param runtimes the Java runtime to bundle for each architecture
     * @param time the timestamp of all files
     */
    void write(Path folder, Map<Architecture, Path> runtimes, Instant time) throws IOException;
}
