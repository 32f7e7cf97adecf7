package io.timecoin.operator.controller.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTransferTest {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final InetSocketAddress address = (InetSocketAddress) server.getLocalSocketAddress();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Path source;
    private final Path target;

    BackupTransferTest(@TempDir Path source, @TempDir Path target) throws IOException {
        this.source = source;
        this.target = target;
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        threads.close();
    }

    private void serve() {
        var _ =
                threads.submit(() -> {
                    BackupTransfer.serve(server, source, "token");
                    return "closed";
                });
    }

    private void answerWith(int files, String name, long size) {
        var _ =
                threads.submit(() -> {
                    try (Socket client = server.accept();
                            DataOutputStream out = new DataOutputStream(client.getOutputStream())) {
                        client.getInputStream().skipNBytes("token".length());
                        out.writeInt(files);
                        out.writeUTF(name);
                        out.writeLong(size);
                        return "sent";
                    }
                });
    }

    @Test
    void everyFileArrivesButThoseOfTheFileSystem() throws IOException {
        byte[] large = new byte[200_001];
        new Random(1).nextBytes(large);
        Files.write(Files.createDirectory(source.resolve("chain")).resolve("1.sst"), large);
        Files.createFile(source.resolve("LOCK"));
        Files.createFile(Files.createDirectory(source.resolve("lost+found")).resolve("#12"));
        serve();

        BackupTransfer.fetch(address, target, "token");

        assertThat(target.resolve("chain/1.sst")).hasBinaryContent(large);
        assertThat(target.resolve("LOCK")).isEmptyFile();
        assertThat(target.resolve("lost+found")).doesNotExist();
    }

    @Test
    void aClientWithAnotherTokenGetsNothing() throws IOException {
        Files.createFile(source.resolve("LOCK"));
        serve();

        assertThatThrownBy(() -> BackupTransfer.fetch(address, target, "other")).isInstanceOf(IOException.class);
        assertThat(target).isEmptyDirectory();
    }

    @Test
    void aTransferThatEndsBetweenTwoFilesFails() {
        answerWith(2, "first", 0);

        assertThatThrownBy(() -> BackupTransfer.fetch(address, target, "token"))
                .hasMessageContaining("before the backup was complete");
    }

    @Test
    void aTransferThatEndsWithinTheLastFileFails() {
        answerWith(1, "last", 1);

        assertThatThrownBy(() -> BackupTransfer.fetch(address, target, "token"))
                .hasMessageContaining("before the backup was complete");
    }

    @Test
    void nothingIsWrittenOutsideTheDirectory() {
        answerWith(1, "../escaped", 0);

        assertThatThrownBy(() -> BackupTransfer.fetch(address, target, "token")).hasMessageContaining("outside");
    }
}
