package dev.polyqueue.api.mns.xml;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.platform.http.TreeBudget;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.io.input.XmlStreamReader;
import org.springframework.util.StringUtils;

/**
 * Parses the XML of requests (contract section 1.9). Refuses document types and custom entities, and limits the number
 * and depth of elements.
 */
public final class XmlReader {

    /** Nesting limit: {@code Messages/Message/UserProperties/PropertyValue/Name}, and room for ignored elements. */
    private static final int MAX_DEPTH = 16;

    /**
     * The limit for elements, attributes and processing instructions, whose names the parser keeps. Well above 16
     * messages with 50 properties of 4 elements each.
     */
    private static final int MAX_NODES = 10_000;

    private static final int MAX_ATTRIBUTES = 100;

    /** How many comments and processing instructions {@link #hasRoot} skips. */
    private static final int MAX_PROLOG = 100;

    private static final Pattern ATTRIBUTE = Pattern.compile("=\\s*+[\"']");

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final XMLInputFactory FACTORY = factory();

    private final XMLStreamReader in;
    private int nodes;

    private XmlReader(XMLStreamReader in) {
        this.in = in;
    }

    /** Whether a document's root element has a name. Builds no tree, and does not check the rest of the document. */
    public static boolean hasRoot(byte[] document, String name) {
        try {
            String text = decode(document);
            if (!text.contains(name)) {
                return false;
            }
            XMLStreamReader in = FACTORY.createXMLStreamReader(new StringReader(text));
            for (int i = 0; i <= MAX_PROLOG && in.hasNext(); i++) {
                if (in.next() == XMLStreamConstants.START_ELEMENT) {
                    return localName(in).equals(name);
                }
            }
            return false;
        } catch (XMLStreamException | MnsException _) {
            return false;
        }
    }

    private static String localName(XMLStreamReader in) {
        String name = in.getLocalName();
        return name.substring(name.indexOf(':') + 1);
    }

    /**
     * @throws MnsException if the bytes are not an XML 1.0 document, exceed a limit or contain a document type
     * @throws RuntimeException as {@link TreeBudget#reserve}
     */
    public static XmlElement read(byte[] document) {
        String text = decode(document);
        long markup = StringUtils.countOccurrencesOf(text, "<")
                + ATTRIBUTE.matcher(text).results().count();
        TreeBudget.reserve(Math.min(markup, 2 * MAX_NODES)); // an element usually has two tags
        try {
            XMLStreamReader in = FACTORY.createXMLStreamReader(new StringReader(text));
            // XML 1.1 allows characters that responses cannot carry
            if (in.getVersion() != null && !in.getVersion().equals("1.0")) {
                throw MnsErrors.malformedXml();
            }
            List<XmlElement> roots = new XmlReader(in).content("", 0).children();
            if (roots.isEmpty()) {
                throw MnsErrors.malformedXml();
            }
            return roots.getFirst();
        } catch (XMLStreamException _) {
            throw MnsErrors.malformedXml();
        }
    }

    /**
     * Decodes a document in the encoding that it declares. Java's parser prints decoding errors to standard error, and
     * the library's reader hides them, so the library only finds the encoding.
     */
    private static String decode(byte[] document) {
        try (XmlStreamReader detector = XmlStreamReader.builder()
                .setByteArray(document)
                .setLenient(false)
                .get()) {
            String text = Charset.forName(detector.getEncoding())
                    .newDecoder()
                    .decode(ByteBuffer.wrap(document))
                    .toString();
            return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        } catch (IOException _) {
            throw MnsErrors.malformedXml();
        }
    }

    /** Reads the content of an element up to its end tag, or that of the document. */
    private XmlElement content(String name, int depth) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        List<XmlElement> children = new ArrayList<>();
        while (in.hasNext()) {
            switch (in.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    count(1 + in.getAttributeCount(), depth + 1);
                    children.add(content(localName(in), depth + 1));
                }
                case XMLStreamConstants.PROCESSING_INSTRUCTION -> count(1, depth);
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE ->
                    text.append(in.getTextCharacters(), in.getTextStart(), in.getTextLength());
                case XMLStreamConstants.DTD, XMLStreamConstants.ENTITY_REFERENCE -> throw MnsErrors.malformedXml();
                case XMLStreamConstants.END_ELEMENT -> {
                    return new XmlElement(name, children.isEmpty() ? text.toString() : "", children);
                }
                default -> {} // ignores comments and the like
            }
        }
        return new XmlElement(name, "", children);
    }

    private void count(int newNodes, int depth) {
        nodes += newNodes;
        if (depth > MAX_DEPTH || nodes > MAX_NODES) {
            throw MnsErrors.malformedXml();
        }
    }

    /**
     * Always uses the JDK's parser, whatever is on the class path, and disables external entities, which it resolves by
     * default. Namespaces are ignored, so support for them is off too. Their declarations then count as attributes,
     * whose number the parser limits.
     */
    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty("jdk.xml.elementAttributeLimit", MAX_ATTRIBUTES);
        factory.setXMLResolver((_, _, _, _) -> {
            throw new XMLStreamException("external entity");
        });
        return factory;
    }
}
