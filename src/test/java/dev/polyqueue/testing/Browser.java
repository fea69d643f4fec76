package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A headless Chromium that records its console errors. Tests use it one after the other, each in a new tab. It
 * resolves {@code polyqueue} and {@code *.example} to this machine.
 */
public final class Browser implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(Math.min(60, Patience.TIMEOUT.toSeconds()));
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Deque<ChromeDriver> IDLE = new ConcurrentLinkedDeque<>();
    private static final Deque<ChromeDriver> IDLE_RECORDING = new ConcurrentLinkedDeque<>();

    private static final String SERIOUS_FINDINGS = """
            return axe.run(arguments[0], { resultTypes: ['violations'], preload: false }).then(({ violations }) => violations
              .filter(({ impact, id }) => impact === 'serious' || impact === 'critical' || id === 'empty-table-header')
              .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html} ${failureSummary}`)));
            """;

    /** After a change of the colour scheme, a fading element has colours that belong to neither scheme. */
    private static final String FINISH_TRANSITIONS =
            "document.getAnimations().filter(each => each instanceof CSSTransition).forEach(each => each.finish())";

    private final boolean recordsRequests;
    private final ChromeDriver driver;

    private Browser(boolean recordsRequests) {
        this.recordsRequests = recordsRequests;
        this.driver = Objects.requireNonNullElseGet(pool().poll(), () -> launch(recordsRequests));
    }

    /** Takes an idle browser, or starts one, which takes seconds. Skips the test if Chromium is not installed. */
    public static Browser start() {
        return new Browser(false);
    }

    /** Like {@link #start}, for a test that needs {@link #requests}. Recording them is costly. */
    public static Browser recordingRequests() {
        return new Browser(true);
    }

    private Deque<ChromeDriver> pool() {
        return recordsRequests ? IDLE_RECORDING : IDLE;
    }

    static ChromeDriver launch(boolean recordsRequests) {
        // The headless shell needs little more than half the processor time
        Optional<Path> chromium = program("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");
        Optional<Path> chromedriver = program("chromedriver");
        assumeTrue(
                chromium.isPresent() && chromedriver.isPresent(),
                "no Chromium here, so no browser test: it needs the packages chromium and chromium-driver");
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        if (recordsRequests) {
            logs.enable(LogType.PERFORMANCE, Level.ALL);
        }
        ChromeOptions options = new ChromeOptions()
                .setBinary(chromium.get().toFile())
                .addArguments(
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--disable-dev-shm-usage",
                        "--no-first-run",
                        // Chromium ends when this pipe closes. A signal would reach only Debian's wrapper script
                        "--remote-debugging-pipe",
                        "--accept-lang=en-US", // unlike any user's browser, the headless shell has no default
                        "--blink-settings=primaryHoverType=2,availableHoverTypes=2", // nor does it report a mouse
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--host-resolver-rules=MAP *.example 127.0.0.1, MAP polyqueue 127.0.0.1",
                        "--window-size=1400,1800");
        options.setCapability("goog:loggingPrefs", logs);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(chromedriver.get().toFile())
                .withEnvironment(System.getenv()) // as TestEnvironment has changed it
                .usingAnyFreePort()
                .build();
        ChromeDriver driver = new ChromeDriver(service, options);
        driver.manage().timeouts().scriptTimeout(PATIENCE);
        Runtime.getRuntime().addShutdownHook(new Thread(driver::quit));
        return driver;
    }

    public ChromeDriver driver() {
        return driver;
    }

    /** Waits for a condition by polling. */
    public WebDriverWait await() {
        WebDriverWait wait = new WebDriverWait(driver, PATIENCE, POLL_INTERVAL);
        wait.ignoring(WebDriverException.class); // a navigation aborts the poll that it interrupts
        return wait;
    }

    /** Leaves the page and forgets its errors, such as those of requests for a queue that a test has deleted. */
    public void leave() {
        driver.get("about:blank");
        complaints();
    }

    /** The errors in the browser's console since the last call. */
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
                .map(Object::toString)
                .toList();
    }

    /** The URLs that pages requested over the network. */
    public List<String> requests() {
        return driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream()
                .map(entry -> JsonMapper.shared().readTree(entry.getMessage()).get("message"))
                .filter(message -> message.get("method").stringValue().equals("Network.requestWillBeSent"))
                .map(message -> message.at("/params/request/url"))
                .map(JsonNode::stringValue)
                .filter(url -> url.startsWith("http") || url.startsWith("ws"))
                .toList();
    }

    /** Brings a part of the page into view. */
    public void show(WebElement part) {
        driver.executeScript("arguments[0].scrollIntoView({block: 'center'})", part);
    }

    /**
     * Fails if axe-core finds a serious or critical fault of accessibility, or a column without a name, on the page as
     * it is.
     */
    public void assertAccessible() {
        assertAccessible("html");
    }

    /** Like {@link #assertAccessible()}, for the elements of a CSS selector. */
    public void assertAccessible(String selector) {
        if (!Boolean.TRUE.equals(driver.executeScript("return 'axe' in window"))) {
            try {
                driver.executeScript(new ClassPathResource("axe.min.js").getContentAsString(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        driver.executeScript(FINISH_TRANSITIONS);
        assertThat(driver.executeScript(SERIOUS_FINDINGS, selector))
                .as("what axe-core finds on %s", driver.getCurrentUrl())
                .isEqualTo(List.of());
    }

    /** With {@code -Dscreenshots}, saves a screenshot of the page below {@code target}. */
    public void picture(String name) {
        if (!Boolean.getBoolean("screenshots")) {
            return;
        }
        driver.executeScript(FINISH_TRANSITIONS);
        try {
            Files.write(Path.of("target", name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Leaves the browser to the next test, without this one's tab, cookies and logs. */
    @Override
    public void close() {
        String used = driver.getWindowHandle();
        String empty = driver.switchTo().newWindow(WindowType.TAB).getWindowHandle();
        driver.switchTo().window(used).close();
        driver.switchTo().window(empty);
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        complaints();
        if (recordsRequests) {
            requests();
        }
        pool().push(driver);
    }

    /** The first of these programs that is on the {@code PATH}. */
    static Optional<Path> program(String... names) {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return Stream.of(names)
                .flatMap(name -> Stream.of(path.split(File.pathSeparator)).map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
