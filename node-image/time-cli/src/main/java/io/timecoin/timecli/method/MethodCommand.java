package io.timecoin.timecli.method;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.ApiMethod;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletQueries;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.option.ProgressReporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Calls one JSON-RPC method with the command-line arguments, and prints the result. */
public final class MethodCommand implements Callable<Integer> {
    /** The parameters of {@code listunspent} that come before its addresses. */
    private static final int CONFIRMATION_LIMITS = 2;

    private final CliContext context;
    private final ApiMethod method;
    private final ArgumentReader reader;
    private final List<PositionalParamSpec> places = new ArrayList<>();
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();

    private MethodCommand(CliContext context, ApiMethod method, ArgumentReader reader) {
        this.context = context;
        this.method = method;
        this.reader = reader;
    }

    /**
     * Builds the command for a method.
     *
     * @param schemas the schemas that the method's parameters refer to
     */
    public static CommandLine of(CliContext context, ApiMethod method, JsonNode schemas) {
        MethodCommand command = new MethodCommand(context, method, new ArgumentReader(schemas));
        CommandSpec spec = CommandSpec.forAnnotatedObject(command);
        spec.usageMessage().description(method.summary());
        spec.mixinStandardHelpOptions(true);
        for (int i = 0; i < method.parameters().size(); i++) {
            PositionalParamSpec place = positional(method.parameters().get(i), i);
            spec.addPositional(place);
            command.places.add(place);
        }
        return new CommandLine(spec);
    }

    private static PositionalParamSpec positional(ApiMethod.Parameter parameter, int index) {
        return PositionalParamSpec.builder()
                .index(Integer.toString(index))
                .arity(parameter.required() ? "1" : "0..1")
                .paramLabel(parameter.name().toUpperCase(Locale.ROOT))
                .description(parameter.summary())
                .type(String.class)
                .build();
    }

    @Override
    public Integer call() throws Exception {
        List<JsonNode> arguments = new ArrayList<>();
        for (int i = 0; i < places.size(); i++) {
            String text = places.get(i).getValue();
            if (text != null) {
                arguments.add(reader.read(method.parameters().get(i), text));
            }
        }
        try (RpcClient client = node.client(context)) {
            effect().ifPresent(context.terminal()::onInterrupt);
            JsonNode result =
                    WalletQueries.untilCounted(
                            () -> client.callWith(method.name(), arguments), new ProgressReporter(context));
            output.print(context.terminal(), result);
            remark(client, arguments.size()).ifPresent(context.terminal()::printErr);
        }
        return ExitCode.OK.number();
    }

    /** What an interrupt leaves open, for the methods that change something. */
    private Optional<String> effect() {
        return switch (method.name()) {
            case "sendrawtransaction" ->
                    Optional.of(
                            "the node may have the transaction, which may then become final. Sending the same bytes again is safe, and prints its ID");
            case "stop" -> Optional.of("the node may be stopping; time-cli uptime fails once it has stopped");
            case "declarerecovery", "stagerecovery", "signrecovery", "completerecovery", "withdrawrecovery" ->
                    Optional.of("the node may have taken this step; time-cli get-recovery shows its state");
            default -> Optional.empty();
        };
    }

    /** What a result does not show by itself: whose coins it is about, or that it is incomplete. */
    private Optional<String> remark(RpcClient client, int arguments) throws RpcException, InterruptedException {
        if (method.name().equals("getaddresshistory")) {
            return client.callIfSupported(Calls.historyFrom())
                    .filter(lowest -> lowest > 0)
                    .map(
                            "warning: this node has pruned old blocks, so the history below block %d is missing; ask one that keeps all blocks"
                                    ::formatted);
        }
        boolean isOfNode =
                (method.name().equals("getbalance") && arguments == 0)
                        || (method.name().equals("listunspent") && arguments <= CONFIRMATION_LIMITS);
        return isOfNode && output.isForPerson(context.terminal())
                ? Optional.of(
                        "these are the coins of the node's own address; for those of your wallet, run time-cli wallet balance")
                : Optional.empty();
    }
}
