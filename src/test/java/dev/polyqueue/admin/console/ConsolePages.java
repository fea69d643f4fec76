package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Browser;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.Select;

/** The pages of a server's console in a browser, used as a person would. */
final class ConsolePages implements AutoCloseable {

    final Browser browser;
    private final String url;

    ConsolePages(TestServer server) {
        this(server, Browser.start());
    }

    ConsolePages(TestServer server, Browser browser) {
        this.browser = browser;
        this.url = server.url();
    }

    /** @param path what follows {@code #/} in the address */
    void open(String path) {
        browser.driver().get("about:blank");
        browser.driver().get(url + "/console/#/" + path);
    }

    WebElement see(By what) {
        return browser.await().until(ExpectedConditions.visibilityOfElementLocated(what));
    }

    void seeText(String text) {
        browser.await().until(ExpectedConditions.textToBePresentInElementLocated(By.tagName("body"), text));
    }

    /** Not for the rows of a list, which may still be loading and have random IDs: use {@link #seeTexts}. */
    void seeNoText(String text) {
        browser.await()
                .until(ExpectedConditions.not(
                        ExpectedConditions.textToBePresentInElementLocated(By.tagName("body"), text)));
    }

    /** Reads the texts of all elements at once, since the page may change between two requests to the browser. */
    List<String> texts(String selector) {
        String script = "return [...document.querySelectorAll(arguments[0])].map(each => each.textContent)";
        List<?> texts = (List<?>) Objects.requireNonNull(browser.driver().executeScript(script, selector));
        return texts.stream().map(String::valueOf).toList();
    }

    /** Waits until the elements of a CSS selector have exactly these texts, in this order. */
    void seeTexts(String selector, String... expected) {
        browser.await()
                .withMessage(() -> selector + " has " + texts(selector))
                .until(driver -> texts(selector).equals(List.of(expected)));
    }

    /** Waits until there are elements of a CSS selector, and all of each is within its box and the window's width. */
    void seeNothingCutOff(String selector) {
        String script = """
                const all = [...document.querySelectorAll(arguments[0])];
                return all.length > 0 && all.every(each => {
                  const { left, right } = each.getBoundingClientRect();
                  return each.scrollWidth <= each.clientWidth && left >= 0 && right <= innerWidth;
                });
                """;
        browser.await()
                .withMessage(() -> "cut off: some of " + texts(selector))
                .until(_ -> browser.driver().executeScript(script, selector));
    }

    void seeRows(int number) {
        browser.await().until(ExpectedConditions.numberOfElementsToBe(By.cssSelector(".list a.row"), number));
    }

    /** Presses a button, and returns the text of the file that the page then offers to save. */
    String download(String button) {
        browser.driver().executeScript("""
                URL.createObjectURL = (file) => {
                  window.offered = file;
                  HTMLAnchorElement.prototype.click = () => {};
                };
                """);
        press(button);
        return (String)
                browser.await().until(driver -> browser.driver().executeScript("return window.offered?.text()"));
    }

    private static By button(String text) {
        return By.xpath("//button[normalize-space()='%s']".formatted(text));
    }

    /** Presses a button, which in an open dialog is one of the dialog. */
    void press(String text) {
        List<WebElement> dialogs = browser.driver().findElements(By.cssSelector("dialog[open]"));
        if (dialogs.isEmpty()) {
            browser.await()
                    .until(ExpectedConditions.elementToBeClickable(button(text)))
                    .click();
        } else {
            WebElement button =
                    dialogs.get(0).findElement(By.xpath(".//button[normalize-space()='%s']".formatted(text)));
            browser.await()
                    .until(ExpectedConditions.elementToBeClickable(button))
                    .click();
        }
    }

    List<String> buttons() {
        // Starts again if the page replaces a button meanwhile
        return browser.await()
                .until(driver -> driver.findElements(By.cssSelector("main button")).stream()
                        .filter(WebElement::isDisplayed)
                        .map(WebElement::getText)
                        .filter(text -> !text.isEmpty())
                        .toList());
    }

    /** Replaces the content of the field with a label. In a menu, waits for the option, which may still be loading. */
    void fill(String label, String text) {
        WebElement field = field(label);
        if (field.getTagName().equals("select")) {
            browser.await().until(driver -> {
                new Select(field).selectByVisibleText(text);
                return true;
            });
        } else {
            field.sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
            field.sendKeys(text);
        }
    }

    /** Types a word into the search field, and waits until the page searches for all of it. */
    void search(String word) {
        see(By.cssSelector("main input[type=search]")).sendKeys(word);
        browser.await().until(ExpectedConditions.urlContains("value=" + word));
    }

    WebElement field(String label) {
        return see(By.xpath(
                "//*[self::input or self::select or self::textarea][@aria-label='%1$s' or ancestor::label[starts-with(normalize-space(), '%1$s')]]"
                        .formatted(label)));
    }

    /** Saves a picture of a screen in each form, after checking that it fits, is accessible and has caused no error. */
    void picture(String name) {
        for (Form form : Form.values()) {
            resize(form.scheme, form.width);
            browser.picture("console-" + name + "-" + form.name().toLowerCase(java.util.Locale.ROOT));
            assertThat(browser.driver().executeScript("return document.documentElement.scrollWidth <= innerWidth"))
                    .as("%s in %s form needs no sideways scrolling", name, form)
                    .isEqualTo(true);
            if (form == Form.LIGHT) {
                browser.assertAccessible();
            }
        }
        browser.driver().executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        assertThat(browser.complaints())
                .filteredOn(complaint -> !complaint.contains("with a status of 4")) // refusals, which the page shows
                .isEmpty();
    }

    /** Shows the page in a colour scheme, in a window of a laptop's height. */
    void resize(String scheme, int width) {
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setEmulatedMedia",
                        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
    }

    private enum Form {
        LIGHT("light", 1280),
        DARK("dark", 1280),
        NARROW("light", 390);

        private final String scheme;
        private final int width;

        Form(String scheme, int width) {
            this.scheme = scheme;
            this.width = width;
        }
    }

    @Override
    public void close() {
        browser.close();
    }
}
