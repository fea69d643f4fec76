package dev.polyqueue.api.oci.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A case for each constraint of each request, which fails if the constraint is removed. The resources do not exist,
 * because values are checked first.
 */
@Contract(
        value = {"5.2", "6.1"},
        evidence = Evidence.ASSUMED)
class ConstraintsIT {

    /** Valid for every operation, since each ignores the fields of the others. */
    private static final String VALID = """
            {"displayName":"x","compartmentId":"c","queueId":"x","purgeType":"BOTH","visibilityInSeconds":1,
             "messages":[{"content":"x"}],"entries":[{"receipt":"x","visibilityInSeconds":1}]}""";

    /** Stands for a text of 256 characters in the tables. */
    private static final String LONG = "LONG";

    private final RawOci http = Oci.shared().http();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /queues | {"displayName":null} | MissingParameter | Missing required parameter: displayName
            POST /consumerGroups | {"displayName":null} | MissingParameter | Missing required parameter: displayName
            POST /queues | {"compartmentId":null} | MissingParameter | Missing required parameter: compartmentId
            POST /queues | {"compartmentId":""} | InvalidParameter | compartmentId must have 1 to 255 characters, not 0
            POST /queues | {"compartmentId":"a\\tb"} | InvalidParameter | compartmentId must not have control characters
            POST /queues | {"retentionInSeconds":604801} | InvalidParameter | retentionInSeconds must be from 10 to 604800, not 604801
            POST /queues | {"displayName":""} | InvalidParameter | displayName must have 1 to 255 characters, not 0
            POST /queues | {"visibilityInSeconds":43201} | InvalidParameter | visibilityInSeconds must be from 1 to 43200, not 43201
            POST /queues | {"timeoutInSeconds":31} | InvalidParameter | timeoutInSeconds must be from 0 to 30, not 31
            POST /queues | {"deadLetterQueueDeliveryCount":21} | InvalidParameter | deadLetterQueueDeliveryCount must be from 0 to 20, not 21
            POST /queues | {"channelConsumptionLimit":101} | InvalidParameter | channelConsumptionLimit must be from 1 to 100, not 101
            POST /queues | {"customEncryptionKeyId":"LONG"} | InvalidParameter | customEncryptionKeyId must have 0 to 255 characters, not 256
            POST /queues | {"capabilities":[{}]} | MissingParameter | Missing required parameter: type
            PUT /queues/x | {"displayName":""} | InvalidParameter | displayName must have 1 to 255 characters, not 0
            PUT /queues/x | {"visibilityInSeconds":43201} | InvalidParameter | visibilityInSeconds must be from 1 to 43200, not 43201
            PUT /queues/x | {"timeoutInSeconds":31} | InvalidParameter | timeoutInSeconds must be from 0 to 30, not 31
            PUT /queues/x | {"deadLetterQueueDeliveryCount":21} | InvalidParameter | deadLetterQueueDeliveryCount must be from 0 to 20, not 21
            PUT /queues/x | {"channelConsumptionLimit":101} | InvalidParameter | channelConsumptionLimit must be from 1 to 100, not 101
            PUT /queues/x | {"customEncryptionKeyId":"LONG"} | InvalidParameter | customEncryptionKeyId must have 0 to 255 characters, not 256
            PUT /queues/x | {"capabilities":[{}]} | MissingParameter | Missing required parameter: type
            POST /queues | {"capabilities":[{"type":"CONSUMER_GROUPS","primaryConsumerGroupDisplayName":"LONG"}]} | InvalidParameter | primaryConsumerGroupDisplayName must have 0 to 255 characters, not 256
            POST /queues | {"capabilities":[{"type":"CONSUMER_GROUPS","primaryConsumerGroupFilter":":a"}]} | InvalidParameter | primaryConsumerGroupFilter must be empty
            POST /queues | {"capabilities":[{"type":"CONSUMER_GROUPS","primaryConsumerGroupDeadLetterQueueDeliveryCount":21}]} | InvalidParameter | primaryConsumerGroupDeadLetterQueueDeliveryCount must be
            POST /queues/x/actions/changeCompartment | {"compartmentId":null} | MissingParameter | Missing required parameter: compartmentId
            POST /queues/x/actions/changeCompartment | {"compartmentId":""} | InvalidParameter | compartmentId must have 1 to 255 characters, not 0
            POST /queues/x/actions/purge | {"purgeType":null} | MissingParameter | Missing required parameter: purgeType
            POST /queues/x/actions/purge | {"channelIds":[]} | InvalidParameter | The number of channelIds must be from 1 to 256, not 0
            POST /queues/x/actions/purge | {"channelIds":[""]} | InvalidParameter | An entry of channelIds must have 1 to 64 characters, not 0
            POST /queues/x/actions/purge | {"consumerGroupId":""} | InvalidParameter | consumerGroupId must have 1 to 255 characters, not 0
            POST /consumerGroups | {"queueId":null} | MissingParameter | Missing required parameter: queueId
            POST /consumerGroups | {"queueId":""} | InvalidParameter | queueId must have 1 to 255 characters, not 0
            POST /consumerGroups | {"displayName":""} | InvalidParameter | displayName must have 1 to 255 characters, not 0
            POST /consumerGroups | {"filter":"${1+1}"} | InvalidParameter | Invalid filter at column 1
            POST /consumerGroups | {"deadLetterQueueDeliveryCount":21} | InvalidParameter | deadLetterQueueDeliveryCount must be from 0 to 20, not 21
            PUT /consumerGroups/x | {"displayName":""} | InvalidParameter | displayName must have 1 to 255 characters, not 0
            PUT /consumerGroups/x | {"filter":"${1+1}"} | InvalidParameter | Invalid filter at column 1
            PUT /consumerGroups/x | {"deadLetterQueueDeliveryCount":21} | InvalidParameter | deadLetterQueueDeliveryCount must be from -1 to 20, not 21
            POST /queues/x/messages | {"messages":null} | MissingParameter | Missing required parameter: messages
            POST /queues/x/messages | {"messages":[]} | InvalidParameter | The number of messages must be from 1 to 20, not 0
            POST /queues/x/messages | {"messages":[{}]} | MissingParameter | Missing required parameter: content
            POST /queues/x/messages | {"messages":[{"content":"","metadata":{"channelId":""}}]} | InvalidParameter | channelId must have 1 to 64 characters, not 0
            POST /queues/x/messages | {"messages":[{"content":"","metadata":{"channelId":"\\u0000"}}]} | InvalidParameter | channelId must not contain the character U+0000
            POST /queues/x/messages | {"messages":[{"content":"","metadata":{"customProperties":{"":""}}}]} | InvalidParameter | A key of customProperties must not be empty
            PUT /queues/x/messages/y | {"visibilityInSeconds":null} | MissingParameter | Missing required parameter: visibilityInSeconds
            PUT /queues/x/messages/y | {"visibilityInSeconds":43201} | InvalidParameter | visibilityInSeconds must be from 0 to 43200, not 43201
            POST /queues/x/messages/actions/updateMessages | {"entries":null} | MissingParameter | Missing required parameter: entries
            POST /queues/x/messages/actions/updateMessages | {"entries":[]} | InvalidParameter | The number of entries must be from 1 to 20, not 0
            POST /queues/x/messages/actions/updateMessages | {"entries":[{"visibilityInSeconds":1}]} | MissingParameter | Missing required parameter: receipt
            POST /queues/x/messages/actions/updateMessages | {"entries":[{"receipt":"x"}]} | MissingParameter | Missing required parameter: visibilityInSeconds
            POST /queues/x/messages/actions/deleteMessages | {"entries":null} | MissingParameter | Missing required parameter: entries
            POST /queues/x/messages/actions/deleteMessages | {"entries":[]} | InvalidParameter | The number of entries must be from 1 to 20, not 0
            POST /queues/x/messages/actions/deleteMessages | {"entries":[{"visibilityInSeconds":1}]} | MissingParameter | Missing required parameter: receipt
            """)
    void aFieldThatViolatesAConstraintIsNamedInTheError(String operation, String fields, String code, String message) {
        ObjectNode body = (ObjectNode) JsonMapper.shared().readTree(VALID);
        body.setAll((ObjectNode) JsonMapper.shared().readTree(expand(fields)));
        String[] methodAndPath = operation.split(" ", 2);
        assertRefused(
                http.send(http.request(methodAndPath[1])
                        .method(methodAndPath[0], BodyPublishers.ofString(body.toString()))),
                code,
                message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /queues?compartmentId=LONG | compartmentId must have 1 to 255 characters, not 256
            /queues?displayName=LONG | displayName must have 1 to 255 characters, not 256
            /queues?id=LONG | id must have 1 to 255 characters, not 256
            /consumerGroups?queueId=LONG | queueId must have 1 to 255 characters, not 256
            /consumerGroups?displayName=LONG | displayName must have 1 to 255 characters, not 256
            /consumerGroups?id=LONG | id must have 1 to 255 characters, not 256
            /workRequests?compartmentId=LONG | compartmentId must have 1 to 255 characters, not 256
            /workRequests?workRequestId=LONG | workRequestId must have 1 to 255 characters, not 256
            /queues?limit=1001 | limit must be from 1 to 1000, not 1001
            /consumerGroups?limit=1001 | limit must be from 1 to 1000, not 1001
            /workRequests?limit=1001 | limit must be from 1 to 1000, not 1001
            /workRequests/x/errors?limit=1001 | limit must be from 1 to 1000, not 1001
            /workRequests/x/logs?limit=1001 | limit must be from 1 to 1000, not 1001
            /queues/x/channels?limit=1001 | limit must be from 1 to 1000, not 1001
            /queues/x/messages?visibilityInSeconds=43201 | visibilityInSeconds must be from 0 to 43200, not 43201
            /queues/x/messages?timeoutInSeconds=31 | timeoutInSeconds must be from 0 to 30, not 31
            /queues/x/messages?limit=21 | limit must be from 1 to 20, not 21
            /queues/x/messages?channelFilter=LONG | channelFilter must have 1 to 64 characters, not 256
            /queues/x/channels?channelFilter=LONG | channelFilter must have 1 to 64 characters, not 256
            /queues/x/stats?channelId=LONG | channelId must have 1 to 64 characters, not 256
            /queues?limit=0x10 | limit must be an integer
            /queues/x/messages?timeoutInSeconds=1%200 | timeoutInSeconds must be an integer
            /queues?sortOrder=up | sortOrder must be one of [ASC, DESC]
            """)
    void anInvalidQueryParameterIsNamedInTheError(String target, String message) {
        assertRefused(http.get(expand(target)), "InvalidParameter", message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/queues", "/consumerGroups"})
    void anOverlongRetryTokenIsNamedInTheError(String path) {
        assertRefused(
                http.send(http.request(path)
                        .header("opc-retry-token", "t".repeat(65))
                        .POST(BodyPublishers.ofString(VALID))),
                "InvalidParameter",
                "opc-retry-token must have");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"visibilityInSeconds":"30"} | visibilityInSeconds must be an integer
            {"visibilityInSeconds":""} | visibilityInSeconds must be an integer
            {"visibilityInSeconds":" "} | visibilityInSeconds must be an integer
            {"visibilityInSeconds":30.0} | visibilityInSeconds must be an integer
            {"visibilityInSeconds":true} | visibilityInSeconds must be an integer
            {"displayName":5} | displayName must be a string
            {"capabilities":""} | capabilities must be an array
            {"capabilities":[null]} | An entry of capabilities must be
            {"capabilities":[{"type":0}]} | type must be a string
            {"freeformTags":""} | freeformTags must be a JSON object
            {"definedTags":"x"} | definedTags must be a JSON object
            {"capabilities":[{"type":"OTHER"}], | The body is not well-formed JSON
            """)
    void noValueIsConvertedToAnotherJsonType(String body, String message) {
        assertRefused(http.put("/queues/x", body), "CannotParseRequest", message);
    }

    @Test
    void lengthsAreCountedInCodePoints() {
        String name = "\uD83D\uDE00".repeat(255);
        http.put("/queues/x", "{\"displayName\":\"" + name + "\"}").refused(404, "NotAuthorizedOrNotFound");
    }

    @Test
    void emptyParametersAndNullTagsCountAsAbsent() {
        String path = "/queues/" + Oci.shared().queue().id();
        http.put(path, """
                {"freeformTags":{"a":null,"b":"1"},"definedTags":{"m":null,"n":{"a":null,"b":1}}}""").accepted();
        assertThat(http.get(path).at("/freeformTags")).hasToString("{\"b\":\"1\"}");
        assertThat(http.get(path).at("/definedTags")).hasToString("{\"n\":{\"b\":1}}");
        http.get(path + "/channels?limit=&page=&channelFilter=&consumerGroupId=")
                .ok();
    }

    /** Spring would let HEAD match GET, answer OPTIONS by itself, and drop what follows a semicolon. */
    @Test
    void onlyDocumentedMethodsAndPathsSelectAnOperation() {
        TestQueue queue = Oci.shared().queue();
        queue.put("x");
        String messages = "/queues/" + queue.id() + "/messages";
        for (String method : List.of("HEAD", "OPTIONS")) {
            assertThat(http.send(http.request(messages).method(method, BodyPublishers.noBody()))
                            .status())
                    .isEqualTo(405);
        }
        http.get(messages + ";a=b").refused(404, "NotFound");
        http.get(messages + "/").refused(404, "NotFound");
        http.get("/queues/" + queue.id() + ";a=b").refused(404, "NotAuthorizedOrNotFound");
        assertThat(queue.contents()).containsExactly("x");
    }

    private static String expand(String text) {
        return text.replace(LONG, "x".repeat(256));
    }

    private static void assertRefused(Answer answer, String code, String message) {
        answer.refused(400, code);
        assertThat(answer.json().get("message").stringValue()).startsWith(message);
    }
}
