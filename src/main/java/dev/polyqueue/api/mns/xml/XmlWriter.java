package dev.polyqueue.api.mns.xml;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Writes XML responses (contract section 1.9): one default namespace without a trailing slash, and no prefixes. Each
 * element is on its own line, as in the service's responses, because Alibaba's PHP client skips elements without white
 * space between them. Carriage returns become character references, because parsers turn literal ones into line feeds.
 */
public final class XmlWriter {

    public static final String CONTENT_TYPE = "text/xml;charset=utf-8";

    private static final String DECLARATION = "<?xml version=\"1.0\" ?>";

    /** Notifications have a namespace of their own, and name their encoding (contract section 4.4). */
    private static final String DECLARATION_WITH_ENCODING = "<?xml version=\"1.0\" encoding=\"utf-8\"?>";

    private final StringBuilder out = new StringBuilder(512);
    private final Deque<String> open = new ArrayDeque<>();

    /** Whether the innermost open element has children. */
    private boolean hasChildren;

    /** Begins a document with the given root element. */
    XmlWriter(String root, String namespace) {
        out.append(namespace.equals(XmlRoot.NAMESPACE) ? DECLARATION : DECLARATION_WITH_ENCODING);
        out.append("\n<").append(root).append(" xmlns=\"").append(namespace).append("\">");
        open.push(root);
    }

    /** Begins a child of the current element. */
    XmlWriter open(String name) {
        newLine().append('<').append(name).append('>');
        open.push(name);
        hasChildren = false;
        return this;
    }

    /** Ends the current element. */
    XmlWriter close() {
        String name = open.pop();
        (hasChildren ? newLine() : out).append("</").append(name).append('>');
        hasChildren = true;
        return this;
    }

    /** Writes an element with a text, or nothing if the text is null. */
    XmlWriter text(String name, @Nullable String value) {
        if (value != null) {
            newLine().append('<').append(name).append('>');
            escape(value);
            out.append("</").append(name).append('>');
            hasChildren = true;
        }
        return this;
    }

    /** Ends all open elements and returns the document in UTF-8. */
    byte[] bytes() {
        while (!open.isEmpty()) {
            close();
        }
        return out.toString().getBytes(StandardCharsets.UTF_8);
    }

    private StringBuilder newLine() {
        return out.append('\n').append("  ".repeat(open.size()));
    }

    private void escape(String text) {
        int c;
        for (int i = 0; i < text.length(); i += Character.charCount(c)) {
            c = text.codePointAt(i);
            switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;"); // must be escaped after ]]
                case '&' -> out.append("&amp;");
                case '\r' -> out.append("&#13;");
                default -> out.appendCodePoint(isLegal(c) ? c : 0xFFFD);
            }
        }
    }

    /** Whether XML allows all characters of a text. */
    public static boolean isLegal(String text) {
        return text.codePoints().allMatch(XmlWriter::isLegal);
    }

    /**
     * Whether XML allows a character. Message bodies contain only such characters, but URLs quoted in errors may not.
     */
    private static boolean isLegal(int c) {
        return c >= ' ' && c < Character.MIN_SURROGATE
                || c > Character.MAX_SURROGATE && c != 0xFFFE && c != 0xFFFF
                || c == '\t'
                || c == '\n'
                || c == '\r';
    }
}
