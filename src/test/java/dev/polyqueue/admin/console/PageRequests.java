package dev.polyqueue.admin.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.WebElement;
import org.springframework.core.io.ClassPathResource;

/** Watches the requests of the page that is open, and makes them fail. It ends when another page is loaded. */
final class PageRequests {

    static final String FAILURE = "Failed on purpose";

    private final ConsolePages pages;

    PageRequests(ConsolePages pages) {
        this.pages = pages;
        try {
            run(new ClassPathResource("console/page-requests.js").getContentAsString(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param pattern is searched for in the method and the path, such as {@code GET /_polyqueue/apis} */
    void fail(String pattern) {
        run("requests.failing = arguments[0]", pattern);
    }

    /** Ends exports early and without an error, as a proxy can when the server dies. */
    void cutExportsAfter(int lines) {
        run("requests.arrivingLines = arguments[0]", lines);
    }

    void recover() {
        run("requests.failing = null; delete requests.arrivingLines");
    }

    /**
     * Lets the server make the next write, and drops its answer.
     *
     * @param cutsReads whether reads fail from then on, so that the page does not show the write's effect
     */
    void loseNextAnswer(boolean cutsReads) {
        run("requests.losing = { cutsReads: arguments[0] }", cutsReads);
    }

    /** Whether the write that was pressed again got the stored answer to an earlier one. */
    boolean wasReplayed() {
        return Boolean.TRUE.equals(run("return requests.isReplayed"));
    }

    /** Triggers a control again while the next write is on its way, and once more just after its response. */
    void pressAgainDuringNextWrite(WebElement control) {
        run("""
                const [control] = arguments;
                const { form } = control;
                requests.whileWriting = () =>
                  control.type === 'submit' ? form.isConnected && form.requestSubmit() : control.click();
                """, control);
    }

    /** Waits until no request is on its way, and returns the method and the path of each write. */
    List<String> writes() {
        pages.browser.await().until(driver -> Boolean.TRUE.equals(run("return requests.pending === 0")));
        return texts("return requests.writes.map(({ line }) => line)");
    }

    /** The status of the write that was pressed again. */
    String status() {
        return String.valueOf(run("return requests.status"));
    }

    /** The lines of the console that were on the stack of a write, such as {@code queue.js:12}. */
    List<String> callers() {
        return texts("return requests.writes.flatMap(({ stack }) => stack.match(/[\\w-]+\\.js:\\d+/g))");
    }

    private List<String> texts(String script) {
        return ((List<?>) Objects.requireNonNull(run(script)))
                .stream().map(String::valueOf).toList();
    }

    private @Nullable Object run(String script, Object... arguments) {
        return pages.browser.driver().executeScript(script, arguments);
    }
}
