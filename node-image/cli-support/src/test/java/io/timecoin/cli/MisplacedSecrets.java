package io.timecoin.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Secrets of every kind, and the command lines that have one in place of each option's value and each argument. */
public final class MisplacedSecrets {
    /** Each secret contains this, in some letter case. */
    public static final String MARK = "marked";

    public static final List<String> ALL =
            List.of(
                    "AGE-SECRET-KEY-1MARKED" + "Q7".repeat(26),
                    "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEImarked\n-----END PRIVATE KEY-----",
                    "marked" + "7a".repeat(29),
                    "q7Zk2mVx+9Lw/marked4nYc8Hd1sPfG6uJe0oAi3KbXyE=",
                    "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJRNyJ9.marked",
                    "marked " + "abandon ".repeat(10) + "about",
                    "Marked&Tr0ub4dor",
                    "ftp://shop:marked@127.0.0.1:1");

    private MisplacedSecrets() {}

    /** An argument of a command that takes a value. */
    public record Place(CommandSpec command, ArgSpec argument) {
        /** Returns the command's name, without that of the program. */
        public String name() {
            return command.qualifiedName().replaceFirst("^\\S+ ", "");
        }

        /**
         * Returns the command line with the secret in this place.
         *
         * @param valid gives a value for each other argument that is required
         */
        public List<String> with(String secret, Function<ArgSpec, String> valid) {
            List<String> words = new ArrayList<>(List.of(name().split(" ", -1)));
            int last = command.positionalParameters().indexOf(argument);
            for (ArgSpec one : command.args()) {
                if (one instanceof OptionSpec option && (one.equals(argument) || one.required())) {
                    words.add(option.longestName() + "=" + (one.equals(argument) ? secret : valid.apply(one)));
                }
            }
            for (int i = 0; i < command.positionalParameters().size(); i++) {
                ArgSpec one = command.positionalParameters().get(i);
                if (i <= last || one.required()) {
                    words.add(i == last ? secret : valid.apply(one));
                }
            }
            return words;
        }
    }

    /** Lists the places of all visible commands. */
    public static Stream<Place> placesOf(CommandLine program) {
        CommandSpec command = program.getCommandSpec();
        if (!program.getSubcommands().isEmpty()) {
            return program.getSubcommands().values().stream().distinct().flatMap(MisplacedSecrets::placesOf);
        }
        return command.args().stream()
                .filter(argument -> !command.usageMessage().hidden() && argument.arity().max() > 0)
                .map(argument -> new Place(command, argument));
    }
}
