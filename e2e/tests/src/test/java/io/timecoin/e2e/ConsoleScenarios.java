package io.timecoin.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.ConnectionCounts;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.timenet.state.NetworkFolder;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Opens the console of a real network in a real browser, and compares the page with the status. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ConsoleScenarios {
    private final Timenet timenet;
    private final NetworkFolder network;
    @AutoClose private final TestBrowser browser = TestBrowser.open();

    /** The console's URL, including its key. */
    private final String keyedAddress;

    ConsoleScenarios(Timenet timenet) {
        this.timenet = timenet;
        network = new NetworkFolder(timenet.stateFolder());
        keyedAddress = timenet.run("console").succeeded().output().strip();
    }

    @Test
    void everyPageShowsWhatTheStatusSays() {
        try (TestBrowser.Window window = browser.newWindow()) {
            Page page = window.page(address());
            assertThat(page.locator(".verdict.well")).isVisible();
            assertShows(page, "#height", () -> chain().height());
            assertShows(page, "#missed", () -> chain().missedSlots());
            assertShows(page, "#version", () -> status().version());
            assertShows(page, "#connections", () -> connections().summary());
            assertThat(page.locator(".verdict.well")).isVisible();

            new ConsoleTab(page).follow("Connections");
            assertThat(page.locator("td[data-pair]")).hasCount(connections().expected());
            assertThat(page.locator("td[data-pair]").first()).containsText("up ");
            assertShows(page, "#established", () -> connections().established());
            assertThat(page.locator(".verdict.well")).isVisible();

            NodeStatus.RecentBlock newest = new Node(timenet.rpc(0)).status().orElseThrow().chain().recent().getFirst();
            page.getByRole(AriaRole.SEARCHBOX).fill(newest.hash());
            page.keyboard().press("Enter");
            assertThat(page.locator("h1")).hasText("Block " + newest.height());
            assertThat(page.locator("#hash")).hasText(newest.hash());
            assertThat(page.locator("#signers")).containsText("gold-0");
            assertThat(page.locator(".brand")).hasText("TIME Coin testnet");

            new ConsoleTab(page).follow("Charts");
            assertThat(page.locator("canvas")).hasCount(7);
        }
    }

    @Test
    void everyPageWorksBehindAProxyWithAPathPrefix() {
        try (PrefixProxy proxy = new PrefixProxy(keyedAddress);
                TestBrowser.Window window = browser.newWindow()) {
            ConsoleTab tab = new ConsoleTab(window.page(proxy.address()));
            for (String link : List.of("Overview", "Connections", "Rollout", "Charts", "Explorer")) {
                tab.follow(link);
                assertBelow(proxy, tab, link);
            }
            tab.at("tbody a").first().click();
            assertThat(tab.at("#hash")).isVisible();
            assertBelow(proxy, tab, "Block");
            String hash = tab.at("#hash").innerText();
            tab.at("ol a").first().click();
            assertThat(tab.at("h1")).hasText("Transaction");
            assertBelow(proxy, tab, "Transaction");
            tab.at(".columns a").first().click();
            assertThat(tab.at("#balance")).isVisible();
            assertBelow(proxy, tab, "Address");

            tab.search(hash.substring(0, 8));
            assertThat(tab.at("#hash")).hasText(hash);
            tab.search("Gold-0");
            assertThat(tab.at("h1")).hasText("gold-0");
            assertBelow(proxy, tab, "Masternode");
            tab.search("nobody");
            assertThat(tab.at("#problem")).containsText("nothing matches");
            assertThat(tab.page().getByRole(AriaRole.SEARCHBOX)).hasValue("nobody");

            assertThat(proxy.strays()).isEmpty();
        }
    }

    private static void assertBelow(PrefixProxy proxy, ConsoleTab tab, String name) {
        tab.assertPresentable(name.toLowerCase(Locale.ROOT));
        Object outside =
                tab.page()
                        .evaluate(
                                "root => [...document.links].filter(link => !link.href.startsWith(root)).join(' ')",
                                proxy.address());
        assertThat(outside).as("links of %s that leave the prefix", name).isEqualTo("");
    }

    @Test
    void newBlocksAppearAndTheFocusStaysOnItsBlock() {
        try (TestBrowser.Window window = browser.newWindow()) {
            for (String list : List.of("", "blocks")) {
                Page page = window.page(address() + list);
                Locator newest = page.locator(list.isEmpty() ? ".blocks a" : "tbody th a").first();
                newest.focus();
                String focused = page.locator(":focus").innerText();

                assertThat(newest).not().hasText(focused);

                assertThat(page.locator(":focus").innerText()).isEqualTo(focused);
            }
        }
    }

    @Test
    void missedSlotsRiseWhileTheChainIsHaltedAndStayAfterwards() {
        try (TestBrowser.Window window = browser.newWindow()) {
            ConsoleTab tab = new ConsoleTab(window.page(address()));
            long before = tab.number("#missed");

            timenet.run("stop", "free-0", "bronze-0").succeeded();

            assertThat(tab.at(".verdict.ill h1")).containsText("The chain has halted");
            Eventually.await("missed slots", () -> tab.number("#missed") >= before + 5);
            tab.assertPresentable("halted");
            long shown = tab.number("#missed");

            timenet.run("start", "free-0", "bronze-0").succeeded();

            assertThat(tab.at(".verdict.well")).isVisible();
            Eventually.await("the nodes' own count", () -> chain().missedSlots() >= shown);
        }
    }

    @Test
    void moreTabsThanABrowserHasConnectionsAllShowTheNetwork() {
        String address = address();
        try (TestBrowser.Window window = browser.newWindow()) {
            for (int tab = 1; tab <= 7; tab++) {
                assertThat(window.page(address).locator("#height")).isVisible();
            }
        }
    }

    @Test
    void aPaymentIsFoundByWhatTheWalletPrinted() {
        timenet.run("faucet", timenet.cliWithWallet("wallet", "create"), "100").succeeded();
        String txid = timenet.cliWithWallet("send", timenet.cliWithWallet("wallet", "new-address"), "12.5");

        try (TestBrowser.Window window = browser.newWindow()) {
            Page page = window.page(address());
            page.getByRole(AriaRole.SEARCHBOX).fill(txid);
            page.keyboard().press("Enter");

            assertThat(page).hasURL(address() + "transactions/" + txid);
            assertThat(page.locator("main")).containsText("12.5");
            assertThat(page.locator("#fee")).hasText(Pattern.compile("0\\.\\d+ TIME"));
            assertThat(page.locator("#senders")).containsText("TIME0");
            assertThat(page.locator("#fee .amount")).hasCSS("white-space", "nowrap");

            ConsoleTab tab = new ConsoleTab(page);
            tab.assertPresentable("payment");
            String sender = page.locator("#senders a").first().innerText();
            tab.search("time:" + sender + "?amount=12.5");
            assertThat(page).hasURL(address() + "addresses/" + sender);
            tab.search(txid.substring(0, 12) + "\u00a0");
            assertThat(page).hasURL(address() + "transactions/" + txid);
        }
        assertThat(
                        timenet.shell(
                                        "curl -s %s/metrics %s/metrics %s/metrics %s/metrics"
                                                .formatted(
                                                        timenet.rpc(0), timenet.rpc(1), timenet.rpc(2), timenet.rpc(3)))
                                .output())
                .as("what the chart of finality is drawn from")
                .containsPattern("time_node_finality_seconds_count [1-9]");
    }

    @Test
    void aMasternodeThatIsDownStandsOutAndSaysWhy() {
        try (TestBrowser.Window window = browser.newWindow()) {
            Page page = window.page(address());
            timenet.run("stop", "free-0").succeeded();

            Locator row = page.locator("tr", new Page.LocatorOptions().setHasText("free-0"));
            assertThat(row).containsText("stopped");
            assertThat(page.locator("#command")).hasText("timenet start free-0 -n testnet");
            assertThat(page.locator(".verdict")).containsText("free-0");
            new ConsoleTab(page).follow("Connections");
            assertThat(page.locator("#missing")).containsText("free-0 is stopped");
            assertShows(page, "#established", () -> connections().established());
            new ConsoleTab(page).follow("Rollout");
            assertThat(page.locator(".node.down")).containsText("free-0 stopped");
            new ConsoleTab(page).follow("Connections");

            timenet.run("start", "free-0").succeeded();
            assertThat(page.locator("#missing")).hasCount(0);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void anUpgradeAndAFailedOneAreFollowedToTheirEnd() {
        try (TestBrowser.Window window = browser.newWindow()) {
            Page page = window.page(keyedAddress);
            new ConsoleTab(page).follow("Rollout");
            StartedCommand upgrade = timenet.start("upgrade", "--image", "time-node:1.8.1");
            assertThat(page.locator(".node.busy").first()).isVisible();
            page.locator("#pause").click();
            assertThat(page.locator("#resume")).isVisible();
            assertThat(network.desired().orElseThrow().getSpec().rollout().paused()).isTrue();
            assertThat(page.locator("#step")).hasText("Paused");
            assertThat(page.locator(".verdict h1")).containsText("is paused");
            assertThat(page.locator(".gates")).hasCount(0);
            assertThat(page.locator(".buttons")).containsText("timenet resume -n testnet");
            assertThat(page.locator(".waves > li h3")).containsText(new String[] {"Wave 1", "Wave 4", "Final gate"});
            page.locator("#resume").click();
            assertThat(page.locator(".node.good").first()).isVisible();
            assertThat(page.locator(".waves > .current .gates .waits").first()).isVisible();

            timenet.run("up").succeeded();
            assertThat(page.locator("#image")).hasText("time-node:1.8.1");
            assertThat(page.locator("#step")).hasText("Complete");
            assertThat(status().version()).isEqualTo("1.8.1");
            upgrade.finish();

            timenet.run("image", "build", "time-node:1.8.9", "--env", "TIME_NETWORK=Mainnet").succeeded();
            assertThat(timenet.run("upgrade", "--image", "time-node:1.8.9").exitCode()).isOne();

            RolloutStatus failed = Objects.requireNonNull(status().rollout());
            assertThat(page.locator("#step")).hasText("Rolled back");
            assertThat(page.locator("#image")).hasText("time-node:1.8.1");
            assertThat(page.locator("#pause")).isDisabled();
            assertThat(page.locator(".node.failed")).containsText(Objects.requireNonNull(failed.failure()));
            assertThat(page.locator("#history tbody tr").first()).containsText("Rolled back");
            assertThat(page.locator(".events .warning").first()).isVisible();
            new ConsoleTab(page).assertPresentable("rolled-back");
        }
    }

    private String address() {
        return keyedAddress.replaceAll("#.*", "");
    }

    /** The status changes while the page is read, so this polls both until they match. */
    private static void assertShows(Page page, String place, Supplier<?> value) {
        Eventually.await(
                place + " as the status has it",
                () -> page.locator(place).innerText().equals(String.valueOf(value.get())));
    }

    private TimeNetworkStatus status() {
        return network.status();
    }

    private ChainStatus chain() {
        return Objects.requireNonNull(status().chain());
    }

    private ConnectionCounts connections() {
        return Objects.requireNonNull(status().connections());
    }
}
