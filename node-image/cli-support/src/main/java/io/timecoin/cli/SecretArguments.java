package io.timecoin.cli;

import io.timecoin.api.text.SecretMask;
import io.timecoin.api.text.Secrets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Finds the secrets on a command line. No option takes one, so each is a mistake that an error would quote. */
final class SecretArguments {
    /** The labels of the arguments that take a hash, which looks like a token. */
    private static final Set<String> HASHES = Set.of("TXID", "ID", "NODE_ID", "VOTER", "PUBLIC_KEY");

    /** The label of a payment's ID, which is often random. */
    private static final String PAYMENT_ID = "KEY";

    private static final Pattern HASH = Pattern.compile("\\p{XDigit}{64}");

    private SecretArguments() {}

    /** Returns the mask for a command line that may not parse. */
    static SecretMask of(List<String> arguments) {
        return without(arguments, Set.of());
    }

    /**
     * Returns the mask for a parsed command line.
     *
     * @throws ParameterException if it has a private key, which a command might store, print or send
     */
    static SecretMask of(ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        if (parsed.originalArgs().stream().anyMatch(SecretMask::hasPrivateKey)) {
            throw new ParameterException(
                    commands.getLast(),
                    "an argument is a private key: give the path of a file, not the key itself. Replace that key if others can read your shell's history or this log");
        }
        return without(
                parsed.originalArgs(),
                commands.stream()
                        .flatMap(command -> command.getCommandSpec().args().stream())
                        .flatMap(SecretArguments::identifiers)
                        .collect(Collectors.toSet()));
    }

    private static Stream<String> identifiers(ArgSpec argument) {
        return argument.originalStringValues().stream()
                .filter(value ->
                        argument.paramLabel().equals(PAYMENT_ID)
                                || (HASHES.contains(argument.paramLabel()) && HASH.matcher(value).matches()));
    }

    private static SecretMask without(List<String> arguments, Set<String> identifiers) {
        return SecretMask.forInput(
                arguments.stream()
                        .map(word -> word.replaceFirst("^--[\\w-]+=", ""))
                        .flatMap(value -> Stream.of(value, value.replaceFirst("^[\\w.]+=(?=[^=])", "")))
                        .filter(value -> !identifiers.contains(value) && Secrets.mayBeSecret(value))
                        .toList());
    }
}
