package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A headless browser. Not thread-safe. */
public final class TestBrowser implements AutoCloseable {
    private static final List<String> PROGRAMS = List.of("chromium", "chromium-browser", "google-chrome");

    /** Milliseconds; far more than a page takes on a busy machine. */
    private static final double LIMIT = 480_000;

    private final Playwright playwright;
    private final Browser browser;

    private TestBrowser(Playwright playwright, Browser browser) {
        this.playwright = playwright;
        this.browser = browser;
    }

    /** Starts the browser, or skips the test if none is installed. */
    public static TestBrowser open() {
        Optional<Path> program = program();
        assumeTrue(program.isPresent(), "no browser in PATH, one of " + PROGRAMS);
        Playwright playwright =
                Playwright.create(
                        new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        PlaywrightAssertions.setDefaultAssertionTimeout(LIMIT);
        return new TestBrowser(
                playwright,
                playwright
                        .chromium()
                        .launch(
                                new BrowserType.LaunchOptions()
                                        .setExecutablePath(program.orElseThrow())
                                        .setTimeout(LIMIT)));
    }

    private static Optional<Path> program() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .flatMap(folder -> PROGRAMS.stream().map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Opens a window with its own connections and storage. */
    public Window newWindow() {
        return new Window(
                browser.newContext(
                        new Browser.NewContextOptions().setViewportSize(1_100, 720).setColorScheme(ColorScheme.LIGHT)),
                new ArrayList<>());
    }

    /** Its tabs share their connections, as in a real window. An error of their scripts fails the test. */
    public record Window(BrowserContext context, List<String> scriptErrors) implements AutoCloseable {
        /** Opens this address in a new tab. */
        public Page page(String address) {
            Page page = context.newPage();
            page.setDefaultTimeout(LIMIT);
            page.onPageError(scriptErrors::add);
            page.navigate(address);
            return page;
        }

        @Override
        public void close() {
            context.close();
            assertThat(scriptErrors).isEmpty();
        }
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
