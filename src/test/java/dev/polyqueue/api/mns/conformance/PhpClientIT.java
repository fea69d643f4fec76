package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads responses as version 1.4.0 of Alibaba's client for PHP does: node by node, where white space between elements
 * is a node too. The client expects the text of an element in the node after its tag.
 */
class PhpClientIT {

    private final Mns mns = Mns.shared();
    private final RawMns http = mns.http();
    private final TestQueue queue = mns.queue();

    @ParameterizedTest
    @ValueSource(strings = {"", "?peekonly=true", "?numOfMessages=1", "?peekonly=true&numOfMessages=1"})
    @Contract(
            value = {"1.9", "3.1", "3.5", "3.7", "7"},
            evidence = Evidence.OBSERVED)
    void thePhpClientFindsAllMessageProperties(String how) throws XMLStreamException {
        http.post(queue.messages(), """
                        <Message><MessageBody>x</MessageBody>
                        <UserProperties>
                          <PropertyValue><Name>colour</Name><Value>red</Value><Type>STRING</Type></PropertyValue>
                          <PropertyValue><Name>size</Name><Value>7</Value><Type>NUMBER</Type></PropertyValue>
                        </UserProperties>
                        <SystemProperties>
                          <SystemPropertyValue><Name>traceparent</Name><Value>a</Value><Type>STRING</Type></SystemPropertyValue>
                          <SystemPropertyValue><Name>baggage</Name><Value>b</Value><Type>STRING</Type></SystemPropertyValue>
                        </SystemProperties></Message>""").is(201);

        Nodes nodes = new Nodes(http.get(queue.messages() + how).is(200).body());

        assertThat(nodes.properties())
                .containsOnly(
                        Map.entry("colour", "red"),
                        Map.entry("size", "7"),
                        Map.entry("traceparent", "a"),
                        Map.entry("baggage", "b"));
    }

    /** The nodes of a document. */
    private static final class Nodes {

        private static final Set<String> MEMBERS = Set.of("Name", "Value", "Type");

        private final XMLStreamReader in;

        Nodes(String document) throws XMLStreamException {
            XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
            factory.setProperty(XMLInputFactory.IS_COALESCING, true);
            in = factory.createXMLStreamReader(new StringReader(document));
        }

        Map<String, String> properties() throws XMLStreamException {
            Map<String, String> found = new HashMap<>();
            while (next()) {
                if (in.isStartElement() && in.getLocalName().equals("SystemProperties")) {
                    while (next() && !isEndOf("SystemProperties")) {
                        add(found, "SystemPropertyValue", true);
                    }
                } else if (in.isStartElement() && in.getLocalName().equals("UserProperties")) {
                    while (next()) { // the client does not notice the closing tag
                        add(found, "PropertyValue", false);
                    }
                }
            }
            return found;
        }

        /** @param closing whether the client also looks for a text after closing tags */
        private void add(Map<String, String> found, String element, boolean closing) throws XMLStreamException {
            if (!in.isStartElement() || !in.getLocalName().equals(element)) {
                return;
            }
            Map<String, String> members = new HashMap<>();
            while (next() && !isEndOf(element)) {
                boolean tag = in.isStartElement() || closing && in.isEndElement();
                String name = tag ? in.getLocalName() : "";
                if (MEMBERS.contains(name) && next() && in.isCharacters() && !in.isWhiteSpace()) {
                    members.put(name, in.getText());
                }
            }
            if (members.keySet().equals(MEMBERS)) {
                found.put(members.get("Name"), members.get("Value"));
            }
        }

        private boolean isEndOf(String element) {
            return in.isEndElement() && in.getLocalName().equals(element);
        }

        private boolean next() throws XMLStreamException {
            if (in.hasNext()) {
                in.next();
                return true;
            }
            return false;
        }
    }
}
