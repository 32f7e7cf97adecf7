package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.PrintedCommand;
import io.timecoin.cli.PseudoTerminal;
import io.timecoin.cli.WordWrap;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Every command that changes something says after Ctrl-C what was done and what continues. */
class InterruptsTest {
    private static final int COLUMNS = 80;

    /** Begins a progress line, which a command draws while it waits. */
    private static final String PROGRESS = "\u001b[?7l";

    private static final List<String> READ_ONLY =
            List.of("plan", "status", "console", "wait", "history", "logs", "ls", "image ls");

    /** A command, and a part of its notice at the last step that it reaches while its network is down. */
    record Case(String command, String arguments, String notice) {}

    static final List<Case> CASES =
            List.of(
                    new Case("up", "-n joined", "safe to repeat timenet up -n joined"),
                    new Case("join", "time-join:damaged", "nothing was changed"),
                    new Case("endorse", "--withdraw " + "a".repeat(64), "nothing was changed"),
                    new Case("upgrade", "time-node:0.0.404", "nothing was changed"),
                    new Case("pause", "-n joined", "nothing was changed"),
                    new Case("resume", "-n joined", "nothing was changed"),
                    new Case("promote", "-n joined", "nothing was changed"),
                    new Case("rollback", "-n joined", "nothing was changed"),
                    new Case("recover", "--lost free-0", "nothing was changed"),
                    new Case("restore", "~/net.yaml", "nothing was changed"),
                    new Case("report", "~/report.zip", "report.zip is complete if it exists"),
                    new Case("kill", "gold-0", "gold-0 may have been killed"),
                    new Case("stop", "gold-0", "stays down until timenet start gold-0"),
                    new Case("start", "gold-0 free-0", "repeat timenet start gold-0 free-0"),
                    new Case("node", "gold-0 verify", "may not have finished on gold-0"),
                    new Case("down", "joined", "joined may be stopped in part"),
                    new Case("down", "--data -n joined", "stopped and deleted in part"),
                    new Case("faucet", "ADDRESS 1", "nothing was sent"),
                    new Case("compose", "~/net.yaml -o ~/compose.yaml", "it holds new keys"),
                    new Case("load", "--rate 1", "nothing was changed"),
                    new Case("check", "--image a:1 --seed 1", "once it has deleted"),
                    new Case("image build", "time-node:9", "build of time-node:9 has stopped"));

    private final Path folder;
    private final TwoNetworks home;

    InterruptsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        home = new TwoNetworks(folder);
        Files.writeString(
                folder.resolve("net.yaml"),
                TestNetworks.YAML.replace("name: testnet", "name: third").replaceAll("(?m)^.*name: free,.*\n", ""));
    }

    @Test
    void everyCommandIsReadOnlyOrHasACase() {
        assertThat(home.commands())
                .extracting(one -> one.getCommandSpec().qualifiedName().replace("timenet ", ""))
                .hasSameElementsAs(Stream.concat(READ_ONLY.stream(), CASES.stream().map(Case::command)).toList());
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void aCommandThatChangesSomethingHasANotice(Case one) {
        home.run(one.command() + " " + one.arguments());

        assertThat(home.context.terminal().interruptNotice())
                .hasValueSatisfying(notice -> assertThat(notice).contains(one.notice()));
    }

    /** Its fake nodes never produce a block, so each change waits until it is interrupted. */
    @Tag("slow")
    @Test
    void atATerminalTheNoticeHasItsOwnLinesAndItsCommandCanBePasted() throws IOException {
        for (String image : List.of("time-node:1.0.0", "time-node:1.0.1")) {
            FakeImages.add(ImageStore.of(home.context), image, Map.of(), folder);
        }
        PseudoTerminal.launcher(folder.resolve("timenet"), Timenet.class);
        try {
            assertThat(interrupt("up -f net.yaml --port-base " + FreePorts.block().base(), PROGRESS))
                    .startsWith("it continues in the background: timenet status --watch -n third");
            assertThat(interrupt("down --data", "[y/N] ")).isEqualTo("nothing was changed");
            String upgrade = interrupt("upgrade -n third time-node:1.0.1", PROGRESS);
            assertThat(upgrade).startsWith("it continues in the background");

            String down = String.join(" ", PrintedCommand.in(upgrade).getLast().words());
            try (PseudoTerminal terminal = start(down)) {
                assertThat(terminal.finish()).contains("third is down; timenet up -n third brings it up again");
            }
        } finally {
            home.run("down --data --force -n third");
        }
    }

    /** Presses Ctrl-C once the text is shown, and returns the notice. */
    private String interrupt(String arguments, String after) throws IOException {
        String start = "\ntimenet: interrupted: ";
        try (PseudoTerminal terminal = start("timenet " + arguments)) {
            terminal.answer(after, PseudoTerminal.CTRL_C);
            String shown = terminal.finish();

            assertThat(shown).contains(start).endsWith("\nexit 130\n");
            String notice = shown.substring(shown.indexOf(start), shown.lastIndexOf("\nexit"));
            assertThat(notice.lines()).allMatch(line -> line.length() <= COLUMNS);
            return WordWrap.unwrap(notice).substring(start.length());
        }
    }

    private PseudoTerminal start(String command) throws IOException {
        return new PseudoTerminal(
                folder, "stty cols %d rows 24; trap : INT; TERM=xterm ./%s; echo exit $?".formatted(COLUMNS, command));
    }
}
