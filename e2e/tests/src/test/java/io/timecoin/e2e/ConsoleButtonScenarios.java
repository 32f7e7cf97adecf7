package io.timecoin.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Steers rollouts with the console's buttons, behind a proxy with a path prefix, and leaves the network in its original
 * state.
 */
abstract class ConsoleButtonScenarios {
    private static final String FIRST = "time-node:1.8.0";
    private static final String SECOND = "time-node:1.8.1";
    private static final String THIRD = "time-node:1.8.8";

    private final Timenet timenet;
    @AutoClose private final TestBrowser browser = TestBrowser.open();
    @AutoClose private final PrefixProxy proxy;

    ConsoleButtonScenarios(Timenet timenet) {
        this.timenet = timenet;
        proxy = new PrefixProxy(timenet.run("console").succeeded().output().strip());
    }

    @Test
    void everyButtonDoesWhatItShowedAndReportsIt() throws IOException {
        try (TestBrowser.Window window = browser.newWindow()) {
            ConsoleTab tab = new ConsoleTab(window.page(proxy.address() + "rollout"));

            aPastedKeyEnablesTheButtons(tab);
            aPendingImageIsNamedAndResumed(tab);
            aHeldRolloutIsPromoted(tab);
            stoppedVotersBlockTheRollout(tab);
            aRollbackThatAnAbortHasOvertakenIsRefused(tab);
            aRollbackGoesToTheImageThatItNamed(tab);
        }
        assertThat(proxy.strays()).isEmpty();
        timenet.run("up", timenet.testnet().toString()).succeeded();
    }

    private void aPastedKeyEnablesTheButtons(ConsoleTab tab) {
        assertThat(tab.at("main")).containsText("open the address that timenet console");
        tab.page().evaluate("window.isSameDocument = true");

        tab.page().navigate(proxy.keyedAddress("rollout") + "mistyped");

        assertThat(tab.at("#pause")).isVisible();
        assertThat(tab.page()).hasURL(proxy.address() + "rollout");
        assertThat(tab.page().evaluate("window.isSameDocument")).isEqualTo(true);
    }

    private void aPendingImageIsNamedAndResumed(ConsoleTab tab) throws IOException {
        String held =
                Files.readString(timenet.testnet())
                        .replace(FIRST, SECOND)
                        .replace(
                                "  rollout:\n", "  rollout:\n    paused: true\n    canary: 1\n    promotion: Manual\n");
        timenet.run("up", Files.writeString(timenet.file("paused.yaml"), held).toString()).succeeded();

        assertThat(tab.at(".verdict h1")).containsText("The rollout of %s is paused".formatted(SECOND));
        assertThat(tab.at("#pending-image")).hasText(SECOND);
        tab.assertPresentable("pending");

        tab.at("#resume").click();
        assertThat(tab.at("#outcome.failed")).containsText("changes need the console key");
        tab.page().navigate(proxy.keyedAddress("rollout"));
        assertThat(tab.at("#outcome")).isEmpty();

        List<Route> delayed = new ArrayList<>();
        tab.page().route(Pattern.compile("/rollout/resume"), delayed::add);
        tab.at("#resume").press("Enter");
        assertThat(tab.at("#outcome")).hasText("Asking to resume with the image %s …".formatted(SECOND));
        assertThat(tab.at("#resume")).isDisabled();
        tab.page().waitForCondition(() -> !delayed.isEmpty());
        delayed.getFirst().resume();

        assertThat(tab.at("#outcome")).containsText("Rollouts were resumed at");
        assertThat(tab.at("#pause")).isFocused();
    }

    private void aHeldRolloutIsPromoted(ConsoleTab tab) {
        assertThat(tab.at(".waves")).containsText("The canaries have passed");
        assertThat(tab.at("#progress")).containsText("wave 1 of 4 waits for a promotion");
        tab.assertPresentable("held");

        assertThat(tab.confirm("#promote", () -> {})).contains(SECOND);

        assertThat(tab.at("#outcome")).containsText("The rollout was promoted at");
        assertThat(tab.at("#promote")).hasCount(0);
        assertThat(tab.at(".buttons")).isFocused();
    }

    /** The first wave has upgraded free-0, and gold-0 comes last. */
    private void stoppedVotersBlockTheRollout(ConsoleTab tab) {
        assertThat(tab.at(".waves > .current .gates .holds").filter(new Locator.FilterOptions().setHasText("ready")))
                .isVisible();
        timenet.run("stop", "free-0").succeeded();

        assertThat(tab.at(".verdict.odd h1"))
                .hasText("The rollout of %s is blocked, because free-0 is stopped.".formatted(SECOND));
        assertThat(tab.at("#step")).hasText("Blocked");
        assertThat(tab.at(".waves > .blocked")).containsText("free-0");
        assertThat(tab.at(".node.down")).containsText("free-0 stopped");
        tab.assertPresentable("blocked");

        timenet.run("stop", "gold-0").succeeded();

        assertThat(tab.at(".verdict.ill h1")).containsText("The chain has halted");
        assertThat(tab.at("#blocked")).containsText("free-0");
        assertThat(tab.at(".node.down")).hasCount(2);
        long missed = tab.number("#missed");
        Eventually.await("more missed slots", () -> tab.number("#missed") > missed + 1);
        Locator waves = tab.at(".waves h3").filter(new Locator.FilterOptions().setHasText("Wave"));
        assertThat(tab.at("#wave").innerText()).endsWith(" of " + waves.count());
        tab.assertPresentable("blocked-and-halted");

        timenet.run("start", "free-0", "gold-0").succeeded();

        assertCompleteWith(tab, SECOND);
    }

    private void aRollbackThatAnAbortHasOvertakenIsRefused(ConsoleTab tab) {
        timenet.run("image", "build", THIRD).succeeded();
        timenet.run("upgrade", "--image", THIRD).succeeded();
        assertThat(tab.at("#step")).hasText("Held");

        String question = tab.confirm("#roll-back", () -> timenet.run("rollback").succeeded());

        assertThat(question).isEqualTo("Do you want to roll back to %s?".formatted(SECOND));
        assertThat(tab.at("#outcome.failed")).containsText("Nothing was changed: the network has changed meanwhile");
        assertThat(desiredImage()).isEqualTo(SECOND);
        assertThat(tab.at("#step")).hasText("Aborted");
        tab.assertPresentable("refused");
    }

    private void aRollbackGoesToTheImageThatItNamed(ConsoleTab tab) {
        assertThat(tab.at("#roll-back")).hasAttribute("title", "roll back to " + FIRST);

        assertThat(tab.confirm("#roll-back", () -> {})).contains(FIRST);

        assertThat(tab.at("#outcome.done")).containsText("accepted the request to roll back to " + FIRST);
        assertThat(desiredImage()).isEqualTo(FIRST);
        assertThat(tab.at("#step")).hasText("Rolling back");
        assertCompleteWith(tab, FIRST);
        assertThat(tab.at("#roll-back")).isDisabled();
    }

    private static void assertCompleteWith(ConsoleTab tab, String image) {
        assertThat(tab.at("#image")).hasText(image);
        assertThat(tab.at("#step")).hasText("Complete");
    }

    private String desiredImage() {
        return new NetworkFolder(timenet.stateFolder()).desired().orElseThrow().getSpec().image();
    }
}
