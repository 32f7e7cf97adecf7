package io.timecoin.cli;

import io.timecoin.api.text.CheckedOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** An output stream on which every write fails. */
public final class FullDisk extends OutputStream {
    private FullDisk() {}

    /** A program's output, redirected to a full disk. */
    public static CheckedOutput output() {
        return new CheckedOutput(new FullDisk(), StandardCharsets.UTF_8);
    }

    @Override
    public void write(int value) throws IOException {
        throw new IOException("No space left on device");
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        write(0);
    }
}
