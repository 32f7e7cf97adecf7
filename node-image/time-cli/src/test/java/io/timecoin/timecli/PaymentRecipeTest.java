package io.timecoin.timecli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script in shop.md leaves no partial line when the disk fills up during a write. */
class PaymentRecipeTest {
    private static final Pattern SCRIPT = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    /**
     * Limits files to one block, which is 512 or 1,024 bytes, by shell; writing more then fails instead of killing the
     * shell.
     */
    private static final String FULL_DISK = "trap '' XFSZ; ulimit -f 1; ";

    /** Leaves room for three bytes. */
    private final String earlier;

    private final Path folder;

    PaymentRecipeTest(@TempDir Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        run(FULL_DISK + "printf %2000s '' > block");
        earlier = "0:0 " + "x".repeat((int) Files.size(folder.resolve("block")) - 8) + "\n";
        Path cli = folder.resolve("time-cli");
        Files.writeString(
                cli,
                """
                #!/bin/sh
                case $1 in
                    send) [ "$5" != stuck ] || exit 4; [ "$2 $7" != "TIME0own --only-to-others" ] || exit 2; echo "tx-of-$5" ;;
                    wallet) [ "$4" = 7:0 ] || echo '7:0 tx:0 address 1250' ;;
                esac
                """);
        Files.setPosixFilePermissions(cli, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aDepositIsBookedWholeAndOnce() throws Exception {
        Path deposits = Files.writeString(folder.resolve("deposits"), earlier);

        assertThat(run(FULL_DISK + "credit_deposits")).isNotZero();
        assertThat(deposits).hasContent(earlier);

        assertThat(run("credit_deposits && credit_deposits")).isZero();
        assertThat(deposits).hasContent(earlier + "7:0 tx:0 address 1250\n");
    }

    @Test
    void reconcilingNamesTheDroppedDepositsOnce() throws Exception {
        Path deposits = Files.writeString(folder.resolve("deposits"), "5:0 tx:0 address 1250\n9:0 gone:0 address 7\n");

        assertThat(run("reconcile_deposits && reconcile_deposits")).isZero();

        assertThat(deposits).hasContent("7:0 tx:0 address 1250\n");
        assertThat(folder.resolve("dropped")).hasContent("9:0 gone:0 address 7\n");
    }

    @Test
    void halfAnIdNeverMarksAnotherWithdrawalAsPaid() throws Exception {
        Path paid = Files.writeString(folder.resolve("paid"), earlier);
        Files.writeString(folder.resolve("withdrawals"), "w-12 TIME0a 5\nw-1 TIME0a 7\n");

        assertThat(run(FULL_DISK + "pay_withdrawals")).isNotZero();
        assertThat(paid).hasContent(earlier);

        assertThat(run("pay_withdrawals && pay_withdrawals")).isZero();
        assertThat(paid).hasContent(earlier + "w-12 tx-of-w-12 TIME0a 5\nw-1 tx-of-w-1 TIME0a 7\n");
    }

    @Test
    void blankLinesCrLfAndAByteOrderMarkChangeNoId() throws Exception {
        Files.writeString(folder.resolve("withdrawals"), "\ufeffw-1 TIME0a 5\r\n\r\n\n \nw-2\tTIME0a 7.5 \r\n");

        assertThat(run("pay_withdrawals && pay_withdrawals")).isZero();

        assertThat(folder.resolve("paid")).hasContent("w-1 tx-of-w-1 TIME0a 5\nw-2 tx-of-w-2 TIME0a 7.5\n");
    }

    @Test
    void anIdThatIsRecordedWithoutAddressAndAmountIsNotPaidAgain() throws Exception {
        Path paid = Files.writeString(folder.resolve("paid"), "w-1 tx\n");
        Files.writeString(folder.resolve("withdrawals"), "w-1 TIME0a all\nw-2 TIME0a 1\n");

        assertThat(run("pay_withdrawals")).isZero();

        assertThat(paid).hasContent("w-1 tx\nw-2 tx-of-w-2 TIME0a 1\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "w-2 TIME0a 12",
                "w-2 TIME0a\nw-3 TIME0a 1\n",
                "w-2 TIME0a all\nw-3 TIME0a 1\n",
                "w-2 TIME0a 1 000\nw-3 TIME0a 1\n",
                "w-2 --help 1\nw-3 TIME0a 1\n",
                "w-2 TIME0own 1\nw-3 TIME0a 1\n"
            })
    void aLineThatIsCutOffOrMalformedOrToTheShopItselfIsNamedAndEndsThePayments(String rest) throws Exception {
        Files.writeString(folder.resolve("withdrawals"), "w-1 TIME0a 5\n" + rest);

        assertThat(run("pay_withdrawals 2> errors")).isNotZero();

        assertThat(folder.resolve("paid")).hasContent("w-1 tx-of-w-1 TIME0a 5\n");
        assertThat(folder.resolve("errors")).content().contains("line 2", "w-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TIME0b 15", "TIME0a 5", "TIME0a 15 000", "TIME0a *", "15"})
    void aPaidIdWithAnotherAddressOrAmountIsNamedAndEndsThePayments(String other) throws Exception {
        Files.writeString(folder.resolve("withdrawals"), "w-1 TIME0a 15\nw-1 " + other + "\nw-2 TIME0a 1\n");

        assertThat(run("pay_withdrawals 2> errors")).isNotZero();

        assertThat(folder.resolve("paid")).hasContent("w-1 tx-of-w-1 TIME0a 15\n");
        assertThat(folder.resolve("errors")).content().contains("line 2", "another address or amount");
    }

    @Test
    void aPaymentThatFailsEndsTheCallAndThoseBeforeItAreRecorded() throws Exception {
        Files.writeString(folder.resolve("withdrawals"), "w-1 TIME0a 5\nstuck TIME0a 5\nw-3 TIME0a 5\n");

        assertThat(run("pay_withdrawals")).isEqualTo(4);

        assertThat(folder.resolve("paid")).hasContent("w-1 tx-of-w-1 TIME0a 5\n");
    }

    @Test
    void aCallGoesThroughTheFileOfPaidLinesTwiceHoweverManyLinesThereAre() throws Exception {
        Files.writeString(folder.resolve("withdrawals"), "w-1 TIME0a 5\nw-2 TIME0a 5\nw-3 TIME0a 5\n");
        String counting =
                "awk() { echo >> passes; command awk \"$@\"; }; cp() { echo >> passes; command cp \"$@\"; }; ";

        assertThat(run(counting + "pay_withdrawals")).isZero();

        assertThat(Files.readAllLines(folder.resolve("passes"))).hasSize(2);
    }

    @Test
    void idsAreComparedAsText() throws Exception {
        Files.writeString(folder.resolve("withdrawals"), "1 TIME0a 5\n01 TIME0a 5\n1e0 TIME0a 5\n");

        assertThat(run("pay_withdrawals && pay_withdrawals")).isZero();

        assertThat(folder.resolve("paid")).content().hasLineCount(3);
    }

    private int run(String commands) throws IOException, InterruptedException {
        String page = Files.readString(Path.of("../..", "docs", "reference", "shop.md"), UTF_8);
        String recipe = SCRIPT.matcher(page).results().map(found -> found.group(1)).collect(Collectors.joining());
        return new ProcessBuilder("sh", "-c", recipe + commands)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
