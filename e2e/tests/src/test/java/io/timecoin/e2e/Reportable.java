package io.timecoin.e2e;

import java.nio.file.Path;

/** Something that runs networks. {@link FailureReports} finds it in the fields of a failed test. */
public interface Reportable {
    /** Runs {@code timenet report} for each network, into new files of the directory, and prints the summaries. */
    void report(Path directory);
}
