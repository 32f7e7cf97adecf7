package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramPathsTest {
    private static final ProgramPaths CHECKOUT = new ProgramPaths("./timenet", "./time-cli");

    @Test
    void eachCommandGetsItsPathOnce() {
        String completed = CHECKOUT.apply("timenet up starts it; then time-cli send, or see timenet --help");

        assertThat(completed).isEqualTo("./timenet up starts it; then ./time-cli send, or see ./timenet --help");
        assertThat(CHECKOUT.apply(completed)).isEqualTo(completed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timenet: interrupted",
                "creating kind cluster timenet with one node",
                "another timenet is building an image",
                "stopped by timenet stop",
                "/home/a/timenet up",
                "context kind-timenet down"
            })
    void whatIsNoAdviceStays(String message) {
        assertThat(CHECKOUT.apply(message)).isEqualTo(message);
    }

    @Test
    void aFolderIsQuotedForTheShell() {
        assertThat(new ProgramPaths("/my $work/timenet", "time-cli").apply("run timenet up"))
                .isEqualTo("run '/my $work'/timenet up");
    }
}
