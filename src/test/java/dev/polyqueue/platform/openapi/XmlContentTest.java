package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that {@link XmlContent} detects invalid XML. */
class XmlContentTest {

    private static final String NAMESPACE = "http://mns.aliyuncs.com/doc/v1";

    private final Document document = Document.of(ApiDocument.MNS);

    @Test
    void xmlElementsListsAndNumbersAreConvertedToJson() {
        JsonNode value = read(
                "ListQueueResponse",
                "<Queues xmlns='%s'><Queue><QueueURL>http://h/queues/a</QueueURL><QueueName>a</QueueName>"
                        + "<CreateTime>7</CreateTime></Queue><Queue><QueueURL>http://h/queues/b</QueueURL></Queue></Queues>");

        assertThat(value)
                .hasToString("{\"Queue\":[{\"QueueURL\":\"http://h/queues/a\",\"QueueName\":\"a\","
                        + "\"CreateTime\":7},{\"QueueURL\":\"http://h/queues/b\"}]}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    another root    | <OtherVisibility xmlns='%s'/>
                    no namespace    | <ChangeVisibility/>
                    a slash behind  | <ChangeVisibility xmlns='%s/'/>
                    a prefix        | <m:ChangeVisibility xmlns:m='%s'/>
                    an attribute    | <ChangeVisibility xmlns='%s' a='b'/>
                    a text          | <ChangeVisibility xmlns='%s'>text</ChangeVisibility>
                    a wrong order   | <ChangeVisibility xmlns='%s'><NextVisibleTime/><ReceiptHandle/></ChangeVisibility>
                    an element more | <ChangeVisibility xmlns='%s'><ReceiptHandle/><ReceiptHandle/></ChangeVisibility>
                    another one in  | <ChangeVisibility xmlns='%s'><ReceiptHandle><A/></ReceiptHandle></ChangeVisibility>
                    no XML          | {}
                    """)
    void xmlErrorsThatJsonSchemasCannotDescribeAreDetected(String problem, String xml) {
        assertThatThrownBy(() -> read("ChangeMessageVisibilityResponse", xml))
                .as(problem)
                .isInstanceOf(AssertionError.class);
    }

    /** An invalid number, a missing number and an unknown element. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<ChangeVisibility xmlns='%s'><ReceiptHandle>1-a</ReceiptHandle><NextVisibleTime>x</NextVisibleTime>"
                        + "</ChangeVisibility>",
                "<ChangeVisibility xmlns='%s'><ReceiptHandle>1-a</ReceiptHandle></ChangeVisibility>",
                "<ChangeVisibility xmlns='%s'><ReceiptHandle>1-a</ReceiptHandle>"
                        + "<NextVisibleTime>1767323045678</NextVisibleTime><A/></ChangeVisibility>"
            })
    void otherXmlErrorsAreDetectedByTheSchema(String xml) {
        assertThat(document.problems(
                        schema("ChangeMessageVisibilityResponse"), read("ChangeMessageVisibilityResponse", xml)))
                .isNotEmpty();
    }

    private JsonNode read(String schema, String xml) {
        return new XmlContent(document).read(schema(schema), xml.formatted(NAMESPACE));
    }

    private JsonNode schema(String name) {
        return document.root().at("/components/schemas/" + name);
    }
}
