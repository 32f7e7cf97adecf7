package io.timecoin.release;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Generates shell completion scripts for a program's commands and options.
 *
 * @param name the program's name
 * @param words the completions after each command path, such as {@code ""} or {@code "image build"}
 */
record ShellCompletion(String name, SortedMap<String, List<Word>> words) {
    /** A completion and its description. */
    record Word(String text, String meaning) {}

    static ShellCompletion of(CommandLine program) {
        SortedMap<String, List<Word>> words = new TreeMap<>();
        int above = program.getCommandName().length();
        commands(program)
                .map(CommandLine::getCommandSpec)
                .forEach(spec -> words.put(spec.qualifiedName().substring(above).strip(), after(spec)));
        return new ShellCompletion(program.getCommandName(), words);
    }

    /** Returns a command and all its subcommands, except hidden ones. */
    private static Stream<CommandLine> commands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream()
                        .distinct()
                        .filter(below -> !below.getCommandSpec().usageMessage().hidden())
                        .flatMap(ShellCompletion::commands));
    }

    private static List<Word> after(CommandSpec spec) {
        List<Word> words = new ArrayList<>();
        spec.subcommands()
                .forEach((name, command) -> {
                    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
                    if (!usage.hidden()) {
                        words.add(new Word(name, text(usage.description())));
                    }
                });
        for (OptionSpec option : spec.options()) {
            if (!option.hidden()) {
                words.add(new Word(option.longestName(), text(option.description())));
            }
        }
        return words;
    }

    /** Returns the first sentence, without characters that are special to shells or format strings. */
    private static String text(String[] description) {
        return String.join(" ", description).replaceFirst("(?s)(\\.|:) .*", "").replaceAll("['\"`\\\\$:%]|\\.$", "");
    }

    static String bash(CommandLine program) {
        return AutoComplete.bash(program.getCommandName(), program);
    }

    /** Returns the script for {@code site-functions/_PROGRAM}. */
    String zsh() {
        StringBuilder cases = new StringBuilder();
        words.forEach((before, after) ->
                cases.append("    '%s')\n        words_here=(\n".formatted(before))
                        .append(lines(after, "            '%s:%s'\n"))
                        .append("        )\n        ;;\n"));
        return """
        #compdef %s
        local before word
        local -a words_here
        for word in ${words[2,CURRENT-1]}; do
            case "${before:+$before }$word" in
                (%s) before="${before:+$before }$word" ;;
            esac
        done
        case "$before" in
        %sesac
        _describe -V '%s' words_here
        _files
        """
                .formatted(name, commands("|"), cases, name);
    }

    /** Returns the script for {@code vendor_completions.d}. */
    String fish() {
        StringBuilder rules = new StringBuilder();
        words.forEach((before, after) -> {
            for (Word word : after) {
                boolean option = word.text().startsWith("--");
                rules.append(
                        "complete -c %s -n '__%s_after \"%s\"' %s %s -d '%s'\n"
                                .formatted(
                                        name,
                                        name.replace('-', '_'),
                                        before,
                                        option ? "-l" : "-a",
                                        word.text().replaceFirst("^--", ""),
                                        word.meaning()));
            }
        });
        return """
        function __%s_after
            set -l before
            for word in (commandline -opc)[2..]
                contains -- (string trim -- "$before $word") %s; and set -a before $word
            end
            test "$before" = "$argv[1]"
        end
        %s\
        """
                .formatted(name.replace('-', '_'), commands(" "), rules);
    }

    private String commands(String between) {
        return words.keySet().stream()
                .filter(command -> !command.isEmpty())
                .map("'%s'"::formatted)
                .collect(Collectors.joining(between));
    }

    private static String lines(List<Word> words, String form) {
        return words.stream().map(word -> form.formatted(word.text(), word.meaning())).collect(Collectors.joining());
    }
}
