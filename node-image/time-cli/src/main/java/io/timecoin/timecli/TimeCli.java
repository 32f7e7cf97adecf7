package io.timecoin.timecli;

import io.timecoin.api.RpcException;
import io.timecoin.api.text.TextLocale;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.CommandTree;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.LocalNodes;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;

/** Entry point of {@code time-cli}; maps exceptions to messages and exit codes. */
public final class TimeCli {

    private TimeCli() {}

    public static void main(String[] arguments) {
        TextLocale.install();
        System.exit(run(CliContext.ofProcess(), arguments));
    }

    /** Runs one command and returns its exit code. */
    public static int run(CliContext context, String... arguments) {
        Terminal terminal = context.terminal();
        List<String> words = CommandTree.withHelpAsOption(List.of(arguments));
        return terminal.execute(
                TimeCliCommand.commandLine(context, words)
                        .setExpandAtFiles(false)
                        .setExecutionStrategy(typed -> {
                            terminal.completeHints(new Hints(context, typed));
                            return new CommandLine.RunLast().execute(typed);
                        })
                        .setExecutionExceptionHandler((failure, _, _) -> report(failure, context)),
                TimeCliCommand.HELP,
                words);
    }

    private static int report(Exception failure, CliContext context) {
        if (failure instanceof NodeException && failure.getCause() instanceof RpcException cause) {
            return report(cause, context);
        }
        ExitCode code =
                switch (failure) {
                    case CommandException expected -> expected.exitCode();
                    case RpcException refused -> codeOf(refused);
                    case WalletException wallet -> codeOf(wallet);
                    default -> ExitCode.FAILED;
                };
        context.terminal().printFailure("time-cli: " + describe(failure) + advice(failure, context));
        return code.number();
    }

    private static String advice(Exception failure, CliContext context) {
        boolean lacksNetwork =
                failure instanceof RpcException refused
                        && refused.reason().equals(RpcException.UNREACHABLE)
                        && describe(refused).contains(LocalNodes.DEFAULT_URI.toString())
                        && !new LocalNodes(context).isAnyRunning();
        return lacksNetwork ? "\nno local network runs: timenet up starts one, and --rpc-url names another node" : "";
    }

    private static String describe(Exception failure) {
        return switch (failure) {
            case RpcException refused when refused.code() != 0 ->
                    refused.getMessage() + " (" + refused.code() + " " + refused.reason() + ")";
            case CommandException _, RpcException _, WalletException _ -> String.valueOf(failure.getMessage());
            case UncheckedIOException wrapped -> describe(Objects.requireNonNull(wrapped.getCause()));
            case AccessDeniedException denied -> "no permission for " + denied.getFile();
            case NoSuchFileException missing -> "there is no " + missing.getFile();
            case IOException disk -> String.valueOf(disk.getMessage());
            case InterruptedException _ -> "interrupted";
            default ->
                    "this is a bug in time-cli, please report it: %s at %s"
                            .formatted(failure, failure.getStackTrace()[0]);
        };
    }

    private static ExitCode codeOf(RpcException refused) {
        return switch (refused.reason()) {
            case RpcException.NOT_FOUND, RpcException.UNREACHABLE, RpcException.UNAUTHORIZED -> ExitCode.NOT_FOUND;
            case "INVALID_PARAMETER", "OUT_OF_RANGE" -> ExitCode.BAD_INPUT;
            default -> ExitCode.FAILED;
        };
    }

    private static ExitCode codeOf(WalletException wallet) {
        return switch (wallet.reason()) {
            case FILE, UNCONFIRMED -> ExitCode.NOT_FOUND;
            case WRONG_PASSPHRASE, BAD_INPUT, INSUFFICIENT_FUNDS -> ExitCode.BAD_INPUT;
            case DAMAGED, IN_USE, DROPPED_BRANCH -> ExitCode.FAILED;
        };
    }
}
