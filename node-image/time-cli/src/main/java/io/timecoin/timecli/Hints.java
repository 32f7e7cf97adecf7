package io.timecoin.timecli;

import io.timecoin.cli.PrintedCommand;
import io.timecoin.cli.context.CliContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Adds the user's choice of wallet and node to the commands that messages suggest, so that they work when pasted. */
record Hints(CliContext context, ParseResult typed) implements UnaryOperator<String> {
    private static final List<String> WALLET = List.of("-w", "--passphrase-file");
    private static final List<String> NODE = List.of("-n", "--rpc-url", "--rpc-cookie", "--rpc-ca");

    /**
     * A pipe from process substitution is gone when the command has ended, and a URL's user part or query may be
     * secret.
     */
    private static final Pattern NOT_REPEATED = Pattern.compile("/dev/fd/.*|/dev/stdin|/proc/.*|\\s*https?://.*[@?].*");

    @Override
    public String apply(String message) {
        return PrintedCommand.addOptions(message, this::options);
    }

    private List<String> options(PrintedCommand hint) {
        if (!hint.words().getFirst().equals("time-cli")) {
            return List.of();
        }
        List<String> path = hint.words().subList(1, hint.words().size());
        CommandLine target = TimeCliCommand.commandLine(context, path);
        for (String word : path) {
            target = target.getSubcommands().getOrDefault(word, target);
        }
        ParseResult given = typed.asCommandLineList().getLast().getParseResult();
        List<String> added = new ArrayList<>();
        for (List<String> group : List.of(WALLET, NODE)) {
            // A hint that names another wallet or node means that one.
            if (!Collections.disjoint(group, path)) {
                continue;
            }
            for (String name : group) {
                if (given.hasMatchedOption(name) && target.getCommandSpec().optionsMap().containsKey(name)) {
                    String value = given.matchedOption(name).originalStringValues().getLast();
                    if (!NOT_REPEATED.matcher(value).matches()) {
                        added.addAll(List.of(name, PrintedCommand.quote(value)));
                    }
                }
            }
        }
        return List.copyOf(added);
    }
}
