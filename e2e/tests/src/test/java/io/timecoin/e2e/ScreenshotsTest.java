package io.timecoin.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the manual's screenshots of a healthy network of six and its upgrade, and writes them to {@code
 * target/screenshots}.
 */
@Tag("nightly")
class ScreenshotsTest {
    private static final Path OUTPUT = Path.of("target", "screenshots");

    /** In pixels: the console's greatest width. */
    private static final int WIDTH = 1_216;

    /** In pixels: more than any screenshot needs. */
    private static final int HEIGHT = 2_000;

    /** In pixels, below the last element of a screenshot. */
    private static final int MARGIN = 20;

    private static final Pattern SLOW_PING = Pattern.compile("ping (?!\\d{1,2}(\\.\\d+)? ms)");

    /** The tile, the latest block and six masternodes, all at one height. */
    private static final Pattern ONE_HEIGHT =
            Pattern.compile("(?s)Height\\s+(\\d+)\\s.*Latest blocks\\s+\\1\\s(.*?\\s\\1\\s+[0-9a-f]{12}\\s){6}");

    private final Timenet timenet;

    ScreenshotsTest(@TempDir Path folder) {
        timenet = new Timenet(folder);
    }

    @AfterEach
    void takeDown() {
        timenet.down();
    }

    @Test
    void aHealthyNetworkAndItsUpgradeShowNoProblem() throws IOException {
        try (TestBrowser browser = TestBrowser.open();
                TestBrowser.Window window = browser.newWindow()) {
            timenet.up(sixMasternodes()).succeeded();
            Page page = window.page(timenet.run("console").succeeded().output().strip());
            page.setViewportSize(WIDTH, HEIGHT);

            new ConsoleTab(page).follow("Connections");
            assertThat(page.locator("#established")).hasText("15");
            assertThat(page.locator(".matrix")).not().containsText("no ping yet");
            // The first pings are sent while six JVMs start, and take far longer than later ones.
            Eventually.await(
                    "the pings of an idle network",
                    () -> !SLOW_PING.matcher(page.locator(".matrix").innerText()).find());
            assertThat(page.locator(".verdict.well")).isVisible();
            capture(page, "connections", ".legend");

            new ConsoleTab(page).follow("Overview");
            assertThat(page.locator("#connections")).isVisible();
            assertThat(page.locator(".verdict.well")).isVisible();
            Eventually.await(
                    "an overview between two blocks",
                    () -> {
                        boolean wasLevel = showsOneHeight(page);
                        capture(page, "overview", "main");
                        return wasLevel && showsOneHeight(page);
                    });

            new ConsoleTab(page).follow("Rollout");
            StartedCommand upgrade = timenet.start("upgrade", "--image", "time-node:1.8.1");
            Eventually.await("the last gate of the second wave of two", () -> isLateInWave(page));
            capture(page, "rollout", ".waves");
            assertThat(page.locator(".verdict.changing:not(.troubled)")).isVisible();
            upgrade.finish().succeeded();
        }
    }

    /**
     * The example under the name that {@link Timenet} manages, with frequent blocks, a canary, and a stability gate
     * that lasts long enough for a screenshot.
     */
    private Path sixMasternodes() throws IOException {
        String example = Files.readString(timenet.testnet().resolveSibling("mixed-tiers.yaml"));
        return Files.writeString(
                timenet.file("six.yaml"),
                example.replace("name: mixed-tiers", "name: testnet")
                                .replace("network: Testnet", "network: Testnet\n    blockInterval: 2s")
                        + "  rollout: {canary: 1, gates: {handshakes: {stableFor: 20s}, interval: 1s}}\n");
    }

    private static boolean showsOneHeight(Page page) {
        return ONE_HEIGHT.matcher(page.locator("main").innerText()).find();
    }

    private static boolean isLateInWave(Page page) {
        return page.locator(".node.good").count() == 3
                && page.locator(".node.busy").count() == 2
                && page.locator(".gates li:not(.holds) b").allInnerTexts().equals(List.of("stability"));
    }

    /** Captures the page from its top to the end of an element. */
    private static void capture(Page page, String name, String lastElement) {
        BoundingBox last = requireNonNull(page.locator(lastElement).boundingBox());
        page.screenshot(
                new Page.ScreenshotOptions()
                        .setClip(0, 0, WIDTH, Math.ceil(last.y + last.height) + MARGIN)
                        .setPath(OUTPUT.resolve(name + ".png")));
    }
}
