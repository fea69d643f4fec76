package dev.polyqueue.platform.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** Callers' text can neither forge a log line nor control a terminal. */
class PrintableLogTest {

    private static final String HOSTILE = "a\r\nforged\033[2J" + (char) 0x9b + (char) 0x202e;
    private static final String ESCAPED = "a\\r\\nforged\\u001b[2J\\u009b\\u202e";

    private final LoggerContext context = new LoggerContext();

    private LoggingEvent event(String text, Throwable failure, Object... arguments) {
        return new LoggingEvent("", context.getLogger("any"), Level.WARN, text, failure, arguments);
    }

    private String print(LoggingEvent event) throws IOException {
        PrintableLog.install();
        PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern(PropertiesLoaderUtils.loadAllProperties("application.properties")
                .getProperty("logging.pattern.console"));
        layout.start();
        return layout.doLayout(event);
    }

    @Test
    void messagesArgumentsAndExceptionsAreEscaped() throws IOException {
        Exception failure = new IllegalStateException("Outer " + HOSTILE, new IllegalArgumentException(HOSTILE));
        failure.addSuppressed(new IllegalStateException("Suppressed " + HOSTILE));

        assertThat(print(event("Text " + HOSTILE + " and argument {}", failure, HOSTILE)))
                .contains("Text " + ESCAPED + " and argument " + ESCAPED)
                .contains("Outer " + ESCAPED + System.lineSeparator() + "\tat ")
                .contains("Suppressed " + ESCAPED, "IllegalArgumentException: " + ESCAPED)
                .doesNotContain("\nforged");
    }

    @Test
    void printableTextAndTheServersOwnLineBreaksAreKept() throws IOException {
        LoggingEvent event = event("Jörg 队列 C:\\$1\n  second\033", null);
        event.addMarker(PrintableLog.MULTILINE);

        assertThat(print(event))
                .hasLineCount(2)
                .contains("Jörg 队列 C:\\$1" + System.lineSeparator() + "  second\\u001b");
    }
}
