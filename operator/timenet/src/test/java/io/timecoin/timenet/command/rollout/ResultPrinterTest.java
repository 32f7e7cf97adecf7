package io.timecoin.timenet.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Terminal;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.timenet.command.watch.ResultPrinter;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.TestNetworks;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** How {@code up} and {@code upgrade} end, on a terminal and in a pipe. */
class ResultPrinterTest {
    private static final String JOIN = "others can join with: timenet join time-join:abc";
    private static final String RULES = "rule set 3 is in force";

    @Test
    void onATerminalUpEndsWithItsResultAndTheNextStep() {
        assertThat(printed(true, ResultPrinter::running))
                .endsWith(
                        "NAME",
                        "",
                        "network testnet is up with time-node:1.0.0: 3 of 4 masternodes ready",
                        "inspect with: timenet status")
                .doesNotContain(JOIN, RULES);
    }

    @Test
    void onATerminalARolloutEndsWithItsResultAndTheNextStep() {
        assertThat(printed(true, printer -> printer.rolledOut("done")))
                .containsExactly(
                        "", "done", "next: timenet status shows the masternodes, timenet history the rollouts");
    }

    @Test
    void aPipeGetsTheWholeReport() {
        assertThat(printed(false, ResultPrinter::running))
                .endsWith("NAME", "", RULES, "", JOIN, "", "inspect with: timenet status");
        assertThat(printed(false, printer -> printer.rolledOut("done")))
                .startsWith("done")
                .endsWith("NAME", "", RULES, "", JOIN);
    }

    private static List<String> printed(boolean isTerminal, Consumer<ResultPrinter> ending) {
        TimeNetwork network =
                TimeNetworkCodec.parse(
                        TestNetworks.YAML
                                + """
                                status:
                                  image: time-node:1.0.0
                                  masternodes: {desired: 4, ready: 3}
                                  chain: {height: 4, members: 4, quorum: 3, join: "time-join:abc", rules: {inForce: 3}}
                                """);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        ending.accept(
                new ResultPrinter(
                        new Terminal(stream, stream, isTerminal),
                        ScriptedNetwork.proxy(
                                NetworkClient.class, new ScriptedNetwork(List.of(Optional.of(network))))));
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
