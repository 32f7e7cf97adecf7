package io.timecoin.tools.release;

import io.timecoin.timenet.image.Processor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/** Writes the host packages of a release. It needs a built checkout and takes minutes, so tests replace it. */
interface Packager {
    /**
     * Writes the packages into a folder.
     *
     * @param runtimes the Java to bundle for each processor
     * @param time that all files carry
     */
    void write(Path folder, Map<Processor, Path> runtimes, Instant time) throws IOException;
}
