package io.timecoin.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * Prompts on a pair of streams. It echoes nothing itself.
 *
 * @param charset the encoding of the input
 */
record StreamPrompter(InputStream in, PrintStream out, Charset charset) implements Prompter {
    /** Reads unbuffered, so that later input remains for the next prompt. */
    @Override
    public Optional<String> readLine(String prompt) throws IOException {
        out.print(prompt);
        out.flush();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = in.read();
        while (next >= 0 && next != '\n') {
            line.write(next);
            next = in.read();
        }
        return next < 0 && line.size() == 0 ? Optional.empty() : Optional.of(line.toString(charset));
    }

    @Override
    public Optional<char[]> readSecret(String prompt) throws IOException {
        Optional<String> line = readLine(prompt);
        // Enter was not echoed either.
        out.println();
        return line.map(String::toCharArray);
    }

    @Override
    public void endLine() {
        out.println();
    }

    @Override
    public boolean isStandardInput() {
        return true;
    }
}
