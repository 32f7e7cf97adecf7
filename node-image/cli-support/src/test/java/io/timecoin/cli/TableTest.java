package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void columnsAreAsWideAsTheirLongestText() {
        Table table =
                new Table(
                        List.of("NODE", "TIER", "PID"),
                        List.of(List.of("gold-0", "Gold", "7"), List.of("free-0", "Free", "")));

        assertThat(table.lines()).containsExactly("NODE    TIER  PID", "gold-0  Gold  7", "free-0  Free");
    }

    @Test
    void aNarrowTerminalOmitsOptionalColumnsAndMovesWideOnesBelowTheirRows() {
        Table table =
                new Table(
                        List.of("NODE", "PID", "STATE", "RPC"),
                        List.of(
                                List.of("a", "7", "it exits with code 2 at each start", "http://a"),
                                List.of("b", "8", "-", "http://b")),
                        List.of("RPC", "PID"));

        assertThat(table.lines(80)).isEqualTo(table.lines());
        assertThat(table.lines(50).getFirst().split(" +", -1)).containsExactly("NODE", "STATE", "RPC");
        assertThat(table.lines(45).getFirst().split(" +", -1)).containsExactly("NODE", "PID", "STATE");
        assertThat(table.lines(24))
                .containsExactly(
                        "NODE  PID  RPC",
                        "a     7    http://a",
                        "  state: it exits with",
                        "    code 2 at each start",
                        "b     8    http://b");
    }
}
