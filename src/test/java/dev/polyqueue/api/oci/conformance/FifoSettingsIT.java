package dev.polyqueue.api.oci.conformance;

import static dev.polyqueue.api.oci.conformance.FifoQueue.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The type and settings of a FIFO queue, and what standard queues do with them. */
@Contract(value = "3.8", evidence = Evidence.ASSUMED)
class FifoSettingsIT {

    private static final String CONFIG =
            "{'isContentBasedDedupEnabled':'TRUE','deduplicationWindowSeconds':60,'maxInflightPerChannel':1}";

    private final RawOci http = FifoQueue.http(TestServer.shared(), FifoQueue.newAccount());

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void getAndListReturnTheTypeAndTheSettings() {
        FifoQueue queue = FifoQueue.create("'fifoConfig':" + CONFIG);

        assertThat(List.of(
                        queue.http().get(queue.path()).at(""),
                        queue.http().get("/queues").at("/items/0")))
                .allSatisfy(shown -> {
                    assertThat(shown.get("queueType").stringValue()).isEqualTo("FIFO");
                    assertThat(shown.get("fifoConfig")).isEqualTo(tree(CONFIG));
                });
    }

    @Test
    void theDefaultsAreFalse300SecondsAnd1() {
        FifoQueue queue = FifoQueue.create();

        assertThat(queue.http().get(queue.path()).at("/fifoConfig"))
                .isEqualTo(tree(CONFIG.replace("TRUE", "FALSE").replace("60", "300")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'fifoConfig':{'isContentBasedDedupEnabled':true}                 | "TRUE" or "FALSE"
            'fifoConfig':{'isContentBasedDedupEnabled':'UNKNOWN_ENUM_VALUE'} | "TRUE" or "FALSE"
            'fifoConfig':{'deduplicationWindowSeconds':0}                    | from 1 to 604800
            'fifoConfig':{'deduplicationWindowSeconds':604801}               | from 1 to 604800
            'fifoConfig':{'deduplicationWindowSeconds':'60'}                 | from 1 to 604800
            'fifoConfig':{'maxInflightPerChannel':2}                         | can only be 1
            'fifoConfig':{'maxInflightPerChannel':0}                         | can only be 1
            'capabilities':[{'type':'CONSUMER_GROUPS'}]                      | remove the capability
            """)
    void anInvalidCreationSaysWhatToChangeAndStoresNothing(String field, String advice) {
        assertInvalid(http.post("/queues", FifoQueue.creation("FIFO", field)), advice);

        assertThat(http.get("/queues").items()).isEmpty();
        assertThat(http.get("/workRequests?compartmentId=shop").items()).isEmpty();
    }

    @Test
    void anUnknownTypeIsRefused() {
        assertInvalid(http.post("/queues", FifoQueue.creation("PRIORITY")), "STANDARD or FIFO");
    }

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void anUpdateMayRepeatTheSettings() {
        FifoQueue queue = FifoQueue.create("'fifoConfig':" + CONFIG);

        for (String repeated : List.of(CONFIG, "{'deduplicationWindowSeconds':60}", "{}")) {
            queue.http()
                    .put(
                            queue.path(),
                            json("{'queueType':'FIFO','visibilityInSeconds':5,'fifoConfig':" + repeated + "}"))
                    .accepted();
        }

        assertThat(queue.http().get(queue.path()).at("/fifoConfig")).isEqualTo(tree(CONFIG));
        assertThat(queue.http().get(queue.path()).at("/visibilityInSeconds").intValue())
                .isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'queueType':'STANDARD'                              | queueType is FIFO
            'fifoConfig':{'isContentBasedDedupEnabled':'FALSE'} | isContentBasedDedupEnabled is TRUE
            'fifoConfig':{'deduplicationWindowSeconds':61}      | deduplicationWindowSeconds is 60
            'fifoConfig':{'maxInflightPerChannel':2}            | maxInflightPerChannel is 1
            'capabilities':[{'type':'CONSUMER_GROUPS'}]         | remove the capability
            """)
    void anUpdateThatChangesThemIsRefusedAsAWhole(String field, String advice) {
        FifoQueue queue = FifoQueue.create("'fifoConfig':" + CONFIG);
        JsonNode before = queue.http().get(queue.path()).at("");

        assertInvalid(queue.http().put(queue.path(), json("{'displayName':'renamed'," + field + "}")), advice);

        assertThat(queue.http().get(queue.path()).at("")).isEqualTo(before);
    }

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void everyUseOfAConsumerGroupIsInvalid() {
        FifoQueue queue = FifoQueue.create();
        queue.put("a", "1");
        String receipt = queue.get().get(0).receipt();
        RawOci own = queue.http();
        String messages = queue.path() + "/messages";

        for (String id : List.of(queue.id(), "ocid1.queueconsumergroup.oc1..other", "all")) {
            String group = "?consumerGroupId=" + id;
            String entries = json("{'entries':[{'receipt':'" + receipt + "','visibilityInSeconds':0}]}");
            assertThat(List.of(
                            own.get(messages + group),
                            own.get(queue.deadLetters().path() + "/messages" + group),
                            own.delete(messages + "/" + receipt + group),
                            own.put(messages + "/" + receipt + group, json("{'visibilityInSeconds':0}")),
                            own.post(messages + "/actions/deleteMessages" + group, entries),
                            own.post(messages + "/actions/updateMessages" + group, entries),
                            own.get(queue.path() + "/stats" + group),
                            own.get(queue.path() + "/channels" + group),
                            own.post(
                                    queue.path() + "/actions/purge",
                                    json("{'purgeType':'BOTH','consumerGroupId':'" + id + "'}")),
                            own.post("/consumerGroups", json("{'displayName':'g','queueId':'" + queue.id() + "'}"))))
                    .allSatisfy(answer -> assertInvalid(answer, "A FIFO queue has no consumer groups"));
        }
        assertThat(queue.counts("")).containsExactly(0, 1, 0, 0);
    }

    @Test
    void aStandardQueueReturnsItsTypeAndIgnoresTheFifoFieldsOfACreationAndAPut() {
        String invalid = "'fifoConfig':{'isContentBasedDedupEnabled':true,'maxInflightPerChannel':7}";
        http.post("/queues", FifoQueue.creation("STANDARD", invalid)).accepted();
        JsonNode listed = http.get("/queues").at("/items/0");
        FifoQueue queue =
                new FifoQueue(TestServer.shared(), "", http, listed.get("id").stringValue());

        String entry = "{'content':'x','messageDeduplicationId':1}";
        JsonNode results = queue.putEntries(entry, entry).at("/messages");

        assertThat(List.of(listed, http.get(queue.path()).at(""))).allSatisfy(shown -> {
            assertThat(shown.get("queueType").stringValue()).isEqualTo("STANDARD");
            assertThat(shown.has("fifoConfig")).isFalse();
        });
        assertThat(results.get(1).propertyNames()).containsExactlyInAnyOrder("id", "expireAfter");
        assertThat(queue.request("limit=20").at("/messages")).hasSize(2).noneMatch(each -> each.has("sequenceNumber"));
        http.put(queue.path(), json("{'queueType':'STANDARD','fifoConfig':{}}")).accepted();
        assertInvalid(http.put(queue.path(), json("{'queueType':'FIFO'}")), "queueType is STANDARD");
        assertInvalid(http.put(queue.path(), json("{'fifoConfig':" + CONFIG + "}")), "has no fifoConfig");
    }

    @Test
    void aDeletedQueueKeepsItsTypeAndSettings() {
        FifoQueue queue = FifoQueue.create("'fifoConfig':" + CONFIG);

        queue.http().delete(queue.path()).accepted();

        assertThat(queue.http().get(queue.path()).at("/fifoConfig")).isEqualTo(tree(CONFIG));
    }

    static void assertInvalid(Answer answer, String advice) {
        answer.refused(400, "InvalidParameter");
        assertThat(answer.json().get("message").stringValue()).contains(advice);
    }

    private static JsonNode tree(String singleQuoted) {
        return JsonMapper.shared().readTree(json(singleQuoted));
    }
}
