package io.timecoin.timecli.option;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Terminal;
import picocli.CommandLine.Option;

/** Defines the option that selects the output format. */
public final class OutputOption {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "text or json.")
    private Format format = Format.TEXT;

    /** Prints a result in the selected format. */
    public void print(Terminal terminal, JsonNode result) {
        switch (format) {
            case TEXT ->
                    JsonText.lines(
                                    terminal.interactive()
                                            ? JsonText.withAlignedZeros(MasternodeEntries.readable(result))
                                            : result,
                                    terminal.width())
                            .forEach(terminal::print);
            case JSON -> terminal.print(result.toPrettyString());
        }
    }

    public boolean isText() {
        return format == Format.TEXT;
    }

    /** Whether the result goes to a person, so that its form is free. Scripts rely on what is piped. */
    public boolean isForPerson(Terminal terminal) {
        return isText() && terminal.interactive();
    }
}
