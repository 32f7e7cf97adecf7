package io.timecoin.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ViewportSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** A tab that shows the console: what a user does there, and what must hold for every page. */
public record ConsoleTab(Page page) {
    private static final Path PICTURES = Path.of("target", "console-pages");

    /** What a script makes of a missing value, a timestamp of the API, and its names for steps and events. */
    private static final Pattern RAW_VALUE =
            Pattern.compile(
                    "\\b(undefined|null|NaN)\\b|Invalid Date|\\[object |\\d{4}-\\d\\d-\\d\\dT|\\b([A-Z][a-z]+){2,}\\b");

    /** Lists the boxes whose content is wider than they are, unless they scroll on their own. */
    private static final String OVERFLOWING =
            """
            [...document.querySelectorAll("html, .verdict, .fact, .node, .waves > li, .events li, figure")]
              .filter(box => box.scrollWidth > box.clientWidth + 1 && getComputedStyle(box).overflowX !== "auto")
              .map(box => `${box.localName}.${box.className}`).join(" ")
            """;

    /** In pixels: a browser's default size of text, and the 200 % at which WCAG wants a page to work. */
    private static final int TEXT = 16;

    private static final int LARGE_TEXT = 32;

    /** In pixels. */
    private static final int PHONE_WIDTH = 360;

    /** The height of a picture, in multiples of the size of its text. */
    private static final int PICTURE_LINES = 100;

    public Locator at(String selector) {
        return page.locator(selector);
    }

    /** Follows a link of the header. */
    public void follow(String link) {
        page.locator("header nav a", new Page.LocatorOptions().setHasText(link)).click();
        assertThat(at("header nav a[aria-current]")).hasText(link);
        assertThat(at("main h1")).isVisible();
    }

    /** Searches, and waits until the browser has loaded the answer. */
    public void search(String text) {
        page.getByRole(AriaRole.SEARCHBOX).fill(text);
        page.waitForResponse(
                response -> response.request().isNavigationRequest() && response.ok(),
                () -> page.keyboard().press("Enter"));
    }

    /**
     * Presses a button that asks first, and confirms.
     *
     * @param meanwhile runs while the dialog is open
     * @return the question
     */
    public String confirm(String button, Runnable meanwhile) {
        List<String> asked = new ArrayList<>();
        page.onceDialog((Dialog dialog) -> {
            asked.add(dialog.message());
            meanwhile.run();
            dialog.accept();
        });
        at(button).click();
        assertThat(asked).hasSize(1);
        return asked.getFirst();
    }

    /**
     * Asserts that the page shows no raw value, and fits a desktop and a phone with normal and with large text. It
     * leaves a picture of each in {@code target/console-pages}.
     */
    public void assertPresentable(String name) {
        assertThat(at("main h1")).isVisible();
        assertThat(at("main").innerText()).as(name).doesNotContainPattern(RAW_VALUE);
        ViewportSize desktop = Objects.requireNonNull(page.viewportSize());
        CDPSession settings = page.context().newCDPSession(page);
        for (int text : List.of(LARGE_TEXT, TEXT)) {
            for (int width : List.of(PHONE_WIDTH, desktop.width)) {
                // A screenshot of more than the viewport would reset the size of the text.
                page.setViewportSize(width, PICTURE_LINES * text);
                setTextSize(settings, text);
                Path picture = PICTURES.resolve("%s-%d-%d.png".formatted(name, width, text));
                page.screenshot(new Page.ScreenshotOptions().setPath(picture));
                assertThat(page.evaluate(OVERFLOWING)).as("what overflows in %s", picture).isEqualTo("");
                assertThat(page.evaluate("getComputedStyle(document.body).fontSize")).isEqualTo(text + "px");
            }
        }
        settings.detach();
        page.setViewportSize(desktop.width, desktop.height);
    }

    /** Changes the browser's setting, which media queries follow too. */
    private void setTextSize(CDPSession settings, int pixels) {
        String sizes = "{\"fontSizes\": {\"standard\": %d}}".formatted(pixels);
        settings.send("Page.setFontSizes", JsonParser.parseString(sizes).getAsJsonObject());
        assertThat(at("html")).hasCSS("font-size", pixels + "px");
    }

    /** Returns the number in an element, once the page has one. */
    long number(String selector) {
        return Long.parseLong(at(selector).innerText());
    }
}
