package io.timecoin.timecli.method;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.ApiMethod;
import io.timecoin.api.RpcClient;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Calls one JSON-RPC method with the command-line arguments, and prints the result. */
public final class MethodCommand implements Callable<Integer> {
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
            output.print(context.terminal(), client.callWith(method.name(), arguments));
        }
        return ExitCode.OK.number();
    }
}
