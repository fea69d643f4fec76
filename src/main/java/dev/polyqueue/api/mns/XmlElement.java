package dev.polyqueue.api.mns;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An XML element of a request. Namespaces and attributes are ignored (contract section 1.9).
 *
 * @param name without prefix
 * @param text empty if there are children, between which only white space is expected
 */
public record XmlElement(String name, String text, List<XmlElement> children) {

    /** @throws MnsException if the text contains a null character, which is possible only if it does not come from XML */
    public XmlElement {
        if (text.indexOf('\0') >= 0) {
            throw MnsErrors.invalidArgument(name + " must not contain a null character");
        }
        children = List.copyOf(children);
    }

    /** The first child of that name. */
    Optional<XmlElement> child(String wanted) {
        return children.stream().filter(child -> child.name.equals(wanted)).findFirst();
    }

    /** All children of that name. */
    List<XmlElement> children(String wanted) {
        return children.stream().filter(child -> child.name.equals(wanted)).toList();
    }

    /**
     * The text of an element without children.
     *
     * @throws MnsException if there are child elements, which would be lost
     */
    String content() {
        if (!children.isEmpty()) {
            throw MnsErrors.malformedXml(name + " must contain only text; markup in it must be escaped");
        }
        return text;
    }

    /**
     * The text of the first child of that name; null if there is none.
     *
     * @throws MnsException if the child has child elements
     */
    @Nullable
    String text(String wanted) {
        return child(wanted).map(XmlElement::content).orElse(null);
    }

    /**
     * The number in the first child of that name; null if there is none.
     *
     * @throws MnsException if the text is not a number or out of range
     */
    @Nullable
    Integer integer(String wanted, int low, int high) {
        String value = text(wanted);
        return value == null ? null : Call.number(wanted, value.strip(), low, high);
    }

    /**
     * The boolean in the first child of that name; null if there is none.
     *
     * @throws MnsException if the text is neither true nor false, in any case
     */
    @Nullable
    Boolean flag(String wanted) {
        String value = text(wanted);
        if (value == null) {
            return null;
        }
        boolean isTrue = value.strip().equalsIgnoreCase("true");
        if (!isTrue && !value.strip().equalsIgnoreCase("false")) {
            throw MnsErrors.invalidArgument(wanted + " must be True or False");
        }
        return isTrue;
    }
}
