package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestTest {
    private final WalletShell shell;

    RequestTest(@TempDir Path folder) throws IOException {
        shell = new WalletShell(folder);
        shell.node()
                .answer(
                        "listunspent",
                        "[{\"txid\":\"%064x\",\"vout\":0,\"amount\":20,\"spendable\":true,\"address\":\"%s\"}]"
                                .formatted(1, shell.address()));
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void whatIsAskedForIsPaid() {
        assertThat(shell.offline("request", "12,5")).as(shell.err()).isZero();
        String link = shell.out().strip();
        assertThat(link).isEqualTo("time:" + shell.address() + "?amount=12.5");

        assertThat(shell.run("send", link, "--dry-run")).as(shell.err()).isZero();

        assertThat(shell.out()).contains(shell.address(), "amount  12.50000000", "left    19.98001999");
    }

    @Test
    void aPersonSeesACodeBesideTheLink() {
        assertThat(shell.watching("request", "12.5")).isZero();

        assertThat(shell.err()).contains("▀", "▄");
        assertThat(shell.out().strip()).isEqualTo("time:" + shell.address() + "?amount=12.5");
    }

    @Test
    void whoPaysChoosesWhereNothingIsSaid() {
        assertThat(shell.offline("request", "-o", "json")).isZero();
        String link = "time:" + shell.address();
        assertThat(shell.out()).contains("\"link\" : \"" + link + "\"", "\"amount\" : null");

        assertThat(shell.run("send", link, "--dry-run")).isEqualTo(2);
        assertThat(shell.err()).contains("give an amount to send");

        assertThat(shell.run("send", link, "3", "--dry-run")).isZero();
    }

    @Test
    void anotherAmountThanAskedForIsRefused() {
        String link = "time:" + shell.address() + "?amount=12.5";

        assertThat(shell.run("send", link, "12.50", "--dry-run")).isZero();
        assertThat(shell.run("send", link, "13", "--dry-run")).isEqualTo(2);

        assertThat(shell.err()).contains("the link asks for 12.5 TIME");
    }

    @Test
    void onlyAnOwnAddressIsAskedFor() {
        assertThat(shell.offline("request", "1", "--address", "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm")).isEqualTo(2);

        assertThat(shell.err()).contains("is not an address of this wallet");
    }
}
