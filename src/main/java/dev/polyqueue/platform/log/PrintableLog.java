package dev.polyqueue.platform.log;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.MessageConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;
import org.springframework.boot.logging.logback.ExtendedWhitespaceThrowableProxyConverter;

/**
 * Escapes line breaks and other unprintable characters in every log message, and in the messages of exceptions. These
 * quote callers and endpoints, who could otherwise forge lines or control the reader's terminal.
 */
public final class PrintableLog {

    /** Keeps a message's line breaks. Any caller's text in it must have gone through {@link PrintableText}. */
    public static final Marker MULTILINE = MarkerFactory.getMarker("MULTILINE");

    private PrintableLog() {}

    /** Must be called before Spring Boot configures the log. */
    public static void install() {
        for (String word : List.of("m", "msg", "message")) {
            PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put(word, Message::new);
        }
        // Spring Boot's own word, wEx, cannot be redefined
        PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put("ex", StackTrace::new);
    }

    private static final class Message extends MessageConverter {

        @Override
        public String convert(ILoggingEvent event) {
            String text = String.valueOf(super.convert(event));
            List<Marker> markers = event.getMarkerList();
            return markers != null && markers.contains(MULTILINE)
                    ? text.lines().map(PrintableText::escape).collect(Collectors.joining(System.lineSeparator()))
                    : PrintableText.escape(text);
        }
    }

    private static final class StackTrace extends ExtendedWhitespaceThrowableProxyConverter {

        @Override
        protected String throwableProxyToString(IThrowableProxy failure) {
            return super.throwableProxyToString(new Escaped(failure));
        }
    }

    private record Escaped(IThrowableProxy failure) implements IThrowableProxy {

        @Override
        public String getMessage() {
            return PrintableText.escape(String.valueOf(failure.getMessage()));
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return failure.getCause() == null ? null : new Escaped(failure.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return Stream.of(failure.getSuppressed()).map(Escaped::new).toArray(IThrowableProxy[]::new);
        }

        @Override
        public String getClassName() {
            return failure.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return failure.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return failure.getCommonFrames();
        }

        @Override
        public boolean isCyclic() {
            return failure.isCyclic();
        }
    }
}
