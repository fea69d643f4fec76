package dev.polyqueue.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.ImmutableCapabilities;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.support.ui.WebDriverWait;

/** WebKitGTK, which has Safari's engine, on a virtual display. It logs to {@code target/webkit.log}. */
public final class WebKit implements AutoCloseable {

    private final Process process;
    private final RemoteWebDriver driver;

    private WebKit(Process process, RemoteWebDriver driver) {
        this.process = process;
        this.driver = driver;
    }

    /** Starts a browser. Skips the test if WebKitGTK is not installed. */
    public static WebKit start() throws IOException {
        assumeTrue(
                Stream.of("WebKitWebDriver", "xvfb-run", "xauth")
                        .map(Browser::program)
                        .allMatch(Optional::isPresent),
                "no WebKitGTK here: it needs the packages webkit2gtk-driver, xvfb and xauth");
        int port = ServerProcess.freePort();
        ProcessBuilder builder = TestEnvironment.process(
                        "xvfb-run", "--auto-servernum", "WebKitWebDriver", "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(new File("target", "webkit.log"));
        builder.environment().put("WEBKIT_DISABLE_COMPOSITING_MODE", "1");
        builder.environment().put("GDK_BACKEND", "x11"); // instead of a developer's Wayland desktop
        Process process = builder.start();
        try {
            String url = "http://127.0.0.1:" + port;
            Awaitility.await("WebKitWebDriver")
                    .failFast(() -> !process.isAlive())
                    .ignoreExceptions()
                    .until(() -> Http.get(url + "/status").statusCode() == 200);
            // The driver knows where the package has put its MiniBrowser
            RemoteWebDriver driver = new RemoteWebDriver(URI.create(url).toURL(), new ImmutableCapabilities());
            driver.manage().window().setSize(new Dimension(1280, 800));
            return new WebKit(process, driver);
        } catch (IOException | RuntimeException e) {
            stop(process);
            throw e;
        }
    }

    public RemoteWebDriver driver() {
        return driver;
    }

    /** Waits for a condition by polling. */
    public WebDriverWait await() {
        return new WebDriverWait(driver, Browser.PATIENCE, Browser.POLL_INTERVAL);
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } finally {
            stop(process);
        }
    }

    /** {@code xvfb-run} passes on no signal, but cleans up and exits once its children have. */
    private static void stop(Process process) {
        process.descendants().forEach(ProcessHandle::destroy);
    }
}
