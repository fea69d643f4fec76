package dev.polyqueue.api.aws.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.springframework.util.ObjectUtils;
import tools.jackson.core.util.ByteArrayBuilder;

/**
 * Writes a response of the query protocol (SQS contract section 1.6). This is hand-written because the contract fixes
 * the exact bytes, such as {@code &quot;} in text, where XML libraries make their own choices.
 */
final class XmlWriter {

    /** The replacement for each byte, or null if it needs none. */
    private static final byte[][] ESCAPES = escapes();

    /** The first UTF-8 byte of U+FFFE and U+FFFF, which XML cannot represent. */
    private static final int NONCHARACTER_START = 0xef;

    private final ByteArrayBuilder out = new ByteArrayBuilder();
    private final String root;
    private final QueryStyle style;

    XmlWriter(String root, String namespace, QueryStyle style) {
        this.root = root;
        this.style = style;
        markup("<?xml version=\"1.0\"?><" + root + " xmlns=\"" + namespace + "\">");
    }

    /** Closes the root element, and returns the document. */
    byte[] finish() {
        return close(root).out.toByteArray();
    }

    XmlWriter open(String name) {
        return markup("<" + name + ">");
    }

    XmlWriter close(String name) {
        return markup("</" + name + ">");
    }

    XmlWriter empty(String name) {
        return markup("<" + name + "/>");
    }

    /** Writes a scalar, or a record with its members. */
    XmlWriter element(String name, Object value) {
        switch (value) {
            case Utf8Bytes text -> open(name).escape(text.bytes());
            case byte[] blob -> open(name).out.write(Base64.getEncoder().encode(blob));
            case Record _ -> {
                return structure(name, value);
            }
            default -> open(name).escape(value.toString().getBytes(StandardCharsets.UTF_8));
        }
        return close(name);
    }

    private XmlWriter structure(String name, Object record) {
        boolean opened = false;
        for (Member member : Structure.of(record.getClass()).members()) {
            Object content = member.valueIn(record);
            if (content != null && (style == QueryStyle.WRAPPED || !ObjectUtils.isEmpty(content))) {
                if (!opened) {
                    open(name);
                    opened = true;
                }
                member(member, content);
            }
        }
        return opened ? close(name) : empty(name);
    }

    private void member(Member member, Object content) {
        String name = member.queryName();
        if (style == QueryStyle.FLATTENED || member.kind() == Member.Kind.SINGLE) {
            items(name, member, content);
        } else if (ObjectUtils.isEmpty(content)) {
            empty(name);
        } else {
            open(name).items(QueryStyle.itemName(member), member, content);
            close(name);
        }
    }

    private void items(String name, Member member, Object content) {
        switch (member.kind()) {
            case SINGLE -> element(name, content);
            case LIST -> ((List<?>) content).forEach(item -> element(name, item));
            case MAP ->
                ((Map<?, ?>) content)
                        .forEach((key, value) -> open(name)
                                .element(style.keyName(member), key)
                                .element(style.valueName(member), value)
                                .close(name));
        }
    }

    private XmlWriter markup(String text) {
        out.write(ascii(text));
        return this;
    }

    private void escape(byte[] utf8) {
        int start = 0;
        for (int i = 0; i < utf8.length; i++) {
            int value = utf8[i] & 0xff;
            byte[] escape = ESCAPES[value];
            if (escape != null) {
                out.write(utf8, start, i - start);
                out.write(escape);
                start = i + 1;
            } else if (value == NONCHARACTER_START && isNonCharacter(utf8, i)) {
                out.write(utf8, start, i - start);
                out.write('?');
                start = i + 3;
            }
        }
        out.write(utf8, start, utf8.length - start);
    }

    /** U+FFFE and U+FFFF are EF BF BE and EF BF BF. */
    private static boolean isNonCharacter(byte[] utf8, int at) {
        return utf8[at + 1] == (byte) 0xbf && (utf8[at + 2] & 0xfe) == 0xbe;
    }

    /** Characters that XML cannot represent become question marks. Messages cannot contain them either. */
    private static byte[][] escapes() {
        byte[][] escapes = new byte[256][];
        for (int control = 0; control < 0x20; control++) {
            escapes[control] = ascii("?");
        }
        escapes['\t'] = null;
        escapes['\n'] = null;
        escapes['\r'] = ascii("&#xD;");
        escapes['&'] = ascii("&amp;");
        escapes['<'] = ascii("&lt;");
        escapes['>'] = ascii("&gt;");
        escapes['"'] = ascii("&quot;");
        return escapes;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
