package io.timecoin.release;

import io.timecoin.timenet.image.Architecture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.vafer.jdeb.Compression;
import org.vafer.jdeb.Console;
import org.vafer.jdeb.DataProducer;
import org.vafer.jdeb.DebMaker;
import org.vafer.jdeb.PackagingException;
import org.vafer.jdeb.mapping.Mapper;
import org.vafer.jdeb.mapping.PermMapper;
import org.vafer.jdeb.producers.DataProducerArchive;
import org.vafer.jdeb.producers.DataProducerFile;
import org.vafer.jdeb.utils.MapVariableResolver;

/**
 * Builds the {@code .deb}: the release archive's contents under {@code /usr}, and a systemd service.
 *
 * @param host the directory with the service and, in {@code debian}, the control files
 * @param time the timestamp of every entry
 */
record DebianPackage(Path host, String version, Instant time, Consumer<String> warnings) {
    /** Makes jdeb keep an entry's mode. */
    private static final int SAME_MODE = -1;

    private static final int FILE = 0644;

    void write(Path archive, Architecture architecture, Path file) throws IOException {
        Mapper[] belowUsr = {new PermMapper(0, 0, "root", "root", SAME_MODE, SAME_MODE, 1, "/usr")};
        List<DataProducer> data =
                List.of(
                        new DataProducerArchive(archive.toFile(), null, null, belowUsr),
                        hostFile("time-node.service", "/usr/lib/systemd/system/time-node.service"),
                        hostFile("sysusers.conf", "/usr/lib/sysusers.d/time-node.conf"));
        DebMaker maker = new DebMaker(console(), data, List.of());
        maker.setDeb(file.toFile());
        maker.setControl(host.resolve("debian").toFile());
        maker.setResolver(new MapVariableResolver(Map.of("version", version, "architecture", architecture.label())));
        maker.setOutputTimestampMs(time.toEpochMilli());
        try {
            maker.createDeb(Compression.GZIP);
        } catch (PackagingException e) {
            throw new IOException("cannot write " + file + ": " + e.getCause(), e);
        }
    }

    private DataProducer hostFile(String name, String target) {
        Mapper[] ofRoot = {new PermMapper(0, 0, "root", "root", FILE, SAME_MODE, 0, "")};
        return new DataProducerFile(host.resolve(name).toFile(), target, null, null, ofRoot);
    }

    private Console console() {
        return new Console() {
            @Override
            public void debug(String message) {}

            @Override
            public void info(String message) {}

            @Override
            public void warn(String message) {
                warnings.accept(message);
            }
        };
    }
}
