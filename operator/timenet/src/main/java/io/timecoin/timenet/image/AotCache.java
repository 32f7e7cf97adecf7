package io.timecoin.timenet.image;

import java.nio.file.Path;
import java.util.List;

/** The JVM flags for a trained AOT cache. */
public final class AotCache {
    private AotCache() {}

    /** Flags that write a cache when the JVM exits. */
    public static List<String> writing(Path file) {
        return portable("-XX:AOTCacheOutput=" + file);
    }

    /** Flags that start from a cache. */
    public static List<String> reading(Path file) {
        return portable("-XX:AOTCache=" + file);
    }

    /** Disables adapter caching: adapters are machine code for the training CPU and cause SIGILL on older ones. */
    private static List<String> portable(String cache) {
        return List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", cache);
    }
}
