package io.timecoin.timenet.command;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.kubernetes.ClusterFailures;
import io.timecoin.timenet.state.Networks;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Maps expected exceptions to an error message and exit code. Others are bugs and keep their stack trace. */
public record FailureHandler(CliContext context) implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult arguments)
            throws Exception {
        CommandException expected =
                switch (failure) {
                    case CommandException own -> own;
                    case RpcException call -> explain(call);
                    case WalletException wallet -> CommandException.failed(String.valueOf(wallet.getMessage()));
                    case KubernetesClientException cluster -> ClusterFailures.explain(cluster);
                    case UncheckedIOException wrapped -> explain(Objects.requireNonNull(wrapped.getCause()));
                    case IOException disk -> explain(disk);
                    default -> throw failure;
                };
        context.terminal().printFailure("timenet: " + expected.getMessage());
        Networks local = Networks.of(context);
        // A full disk ends nodes and supervisors, which then cannot record why.
        if (expected.exitCode() != ExitCode.BAD_INPUT && local.isDiskFull()) {
            context.terminal()
                    .printErr("timenet: the disk of %s is full; free some space first".formatted(local.root()));
        }
        return expected.exitCode().number();
    }

    private static CommandException explain(RpcException failure) {
        String message =
                failure.code() == 0
                        ? String.valueOf(failure.getMessage())
                        : "the node refused the call with %s: %s".formatted(failure.reason(), failure.getMessage());
        return new CommandException(ExitCode.FAILED, message, failure);
    }

    private static CommandException explain(IOException failure) {
        if (failure instanceof NoSuchFileException missing) {
            return new CommandException(
                    ExitCode.FAILED, missing.getFile() + " does not exist; it may have been moved or deleted", failure);
        }
        String reason =
                switch (failure) {
                    case AccessDeniedException denied -> "no permission to write " + denied.getFile();
                    case FileSystemException file ->
                            file.getFile()
                                    + ": "
                                    + Objects.requireNonNullElse(file.getReason(), file.getClass().getSimpleName());
                    default -> String.valueOf(failure.getMessage());
                };
        return new CommandException(
                ExitCode.FAILED,
                reason
                        + "; check permissions and free space (df -h), or set XDG_STATE_HOME and"
                        + " XDG_DATA_HOME to folders elsewhere",
                failure);
    }
}
