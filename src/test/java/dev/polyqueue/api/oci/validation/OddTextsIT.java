package dev.polyqueue.api.oci.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.oci.OciJson;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.queue.UpdateQueueDetails;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Texts that PostgreSQL or UTF-8 cannot represent. They are stored if possible and refused otherwise, but never cause a
 * server error.
 */
@Contract(
        value = {"2.2", "5.2"},
        evidence = Evidence.ASSUMED)
class OddTextsIT {

    private final RawOci http = new RawOci(TestServer.shared().url());
    private final String compartment = UUID.randomUUID().toString();

    @Test
    void queueNamesAndTagsMayContainAnyCharacter() {
        String id = create("\"displayName\":\"a\\u0000\\n\\ud83d\\ude00\",\"freeformTags\":{\"\\u0000\":\"\\u0000\"},"
                + "\"definedTags\":{\"\\u0000\":{\"\\u0000\":\"\\u0000\",\"n\":1.5,\"b\":true}}");

        assertThat(http.get("/queues/" + id).at("/displayName").stringValue()).isEqualTo("a\0\n\uD83D\uDE00");
        assertThat(http.get("/queues/" + id).at("/freeformTags").get("\0").stringValue())
                .isEqualTo("\0");
        assertThat(http.get("/queues/" + id).at("/definedTags").toString())
                .isEqualTo("{\"\\u0000\":{\"\\u0000\":\"\\u0000\",\"n\":1.5,\"b\":true}}");
        assertThat(http.get("/queues?displayName=a%00%0A%F0%9F%98%80&compartmentId=" + compartment)
                        .texts("/items", "id"))
                .containsExactly(id);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"displayName\":\"\\ud800\"",
                "\"displayName\":\"x\",\"freeformTags\":{\"a\":\"\\udc00x\"}",
                "\"displayName\":\"x\",\"freeformTags\":{\"\\ud800\":\"a\"}",
                "\"displayName\":\"x\",\"freeformTags\":{\"a\":1}",
                "\"displayName\":\"x\",\"definedTags\":{\"a\":{\"b\":\"\\ud800\"}}",
                "\"displayName\":\"x\",\"definedTags\":{\"a\":{\"b\":[1]}}",
                "\"displayName\":\"x\",\"definedTags\":{\"a\":\"b\"}"
            })
    void unpairedSurrogatesAndTagsOfTheWrongTypeAreRefused(String fields) {
        http.post("/queues", "{\"compartmentId\":\"" + compartment + "\"," + fields + "}")
                .refused(400, "CannotParseRequest");
        assertThat(http.get("/queues?compartmentId=" + compartment).items()).isEmpty();
    }

    /** The JSON parser refuses such names in requests, but they can come from a queue file. */
    @Test
    void unpairedSurrogatesInTagNamespacesAreRefused() {
        Map<String, ?> fields = Map.of("definedTags", Map.of("\ud800", Map.of("a", "b")));

        assertThatThrownBy(() -> OciJson.convert(fields, UpdateQueueDetails.class))
                .hasMessageEndingWith(" contains an unpaired surrogate");
    }

    @Test
    void controlCharactersInIdentifiersAreRefused() {
        http.post("/queues", "{\"displayName\":\"x\",\"compartmentId\":\"a\\u0000\"}")
                .refused(400, "InvalidParameter");
        http.get("/queues?compartmentId=%00").refused(400, "InvalidParameter");
        http.get("/workRequests?compartmentId=%00").refused(400, "InvalidParameter");
        http.get("/queues?compartmentId=%ff").refused(400, "InvalidParameter");
        http.get("/consumerGroups?queueId=%00").refused(400, "InvalidParameter");
    }

    @Test
    @Contract(
            value = {"3.3", "3.6"},
            evidence = Evidence.ASSUMED)
    void controlCharactersInChannelIdsAreRefused() {
        String id = create("\"displayName\":\"x\"");
        http.post("/queues/" + id + "/actions/purge", "{\"purgeType\":\"BOTH\",\"channelIds\":[\"\\u0000\"]}")
                .refused(400, "InvalidParameter");
        http.get("/queues/" + id + "/messages?timeoutInSeconds=0&channelFilter=%00")
                .refused(400, "InvalidParameter");
        http.get("/queues/" + id + "/stats?channelId=%00").refused(400, "InvalidParameter");
    }

    private String create(String fields) {
        String work = http.post("/queues", "{\"compartmentId\":\"" + compartment + "\"," + fields + "}")
                .accepted();
        return http.get("/workRequests/" + work)
                .ok()
                .at("/resources/0/identifier")
                .stringValue();
    }
}
