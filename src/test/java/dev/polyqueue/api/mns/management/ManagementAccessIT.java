package dev.polyqueue.api.mns.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.management.Management.Style;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** The management API of a server with keys. */
@Slow
class ManagementAccessIT {

    private static final String KEYS = """
            mns:
              - {id: OWNER, secret: secret}
              - {id: TEAM, secret: secret, queues: [team-*]}
              - {id: CREATOR, secret: secret, actions: [Create*, Set*, Subscribe]}
              - {id: OTHER, secret: secret, account: "42"}
              - {id: "123456789012", secret: secret}
              - {id: SLOW, secret: secret, requestsPerSecond: 1}
            """;

    @TempDir
    private static Path directory;

    private static TestServer server;

    @BeforeAll
    static void start() throws IOException {
        server = TestServer.start("polyqueue.keys-file=" + Files.writeString(directory.resolve("keys.yaml"), KEYS));
        for (String name : List.of("team-a", "team-dead", "bills")) {
            as("OWNER").call("CreateQueue", "QueueName=" + name);
            as("OWNER").call("CreateTopic", "TopicName=" + name);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @EnumSource
    @Contract(value = "M3", evidence = Evidence.OBSERVED)
    void theSignatureOfEveryClientIsVerified(Style style) {
        String[] parameters = {"QueueName=bills", "Empty=", "Text=a b+c*~/队列&="};

        new Management(style, server.url(), "OWNER", "secret").call("GetQueueAttributes", parameters);

        new Management(style, server.url(), "OWNER", "wrong")
                .refuses(400, "SignatureDoesNotMatch", "GetQueueAttributes", parameters);
        new Management(style, server.url(), "NOBODY", "secret")
                .refuses(404, "InvalidAccessKeyId.NotFound", "GetQueueAttributes", parameters);
    }

    @Test
    void aKeyUsesOnlyItsOwnActionsQueuesAndTopics() {
        as("CREATOR").refuses(403, "AccessDenied", "DeleteQueue", "QueueName=bills");
        as("CREATOR").refuses(403, "AccessDenied", "TagResources");
        String[] bills = {
            "QueueName=bills",
            "TopicName=bills",
            "SubscriptionName=s",
            "PushType=queue",
            "Endpoint=team-a",
            "ResourceType=queue",
            "ResourceId.1=team-a",
            "ResourceId.2=bills",
            "Tag.1.Key=k"
        };
        for (String action : List.of(
                "CreateQueue",
                "SetQueueAttributes",
                "GetQueueAttributes",
                "DeleteQueue",
                "CreateTopic",
                "SetTopicAttributes",
                "GetTopicAttributes",
                "DeleteTopic",
                "Subscribe",
                "SetSubscriptionAttributes",
                "GetSubscriptionAttributes",
                "Unsubscribe",
                "ListSubscriptionByTopic",
                "TagResources",
                "UntagResources")) {
            as("TEAM").refuses(403, "AccessDenied", action, bills);
        }
    }

    @Test
    void listsLeaveOutWhatAKeyMayNotUse() {
        as("OWNER").call("Subscribe", "TopicName=bills", "SubscriptionName=s", "PushType=queue", "Endpoint=bills");

        JsonNode queues = as("TEAM").call("ListQueue");

        assertThat(queues.findValuesAsString("QueueName")).containsExactly("team-a", "team-dead");
        assertThat(queues.get("Total").asInt()).isEqualTo(2);
        assertThat(as("TEAM").call("ListTopic").findValuesAsString("TopicName")).doesNotContain("bills");
        assertThat(as("TEAM").call("ListSubscriptionByTopic").findValuesAsString("TopicName"))
                .doesNotContain("bills");
    }

    @Test
    void settingATargetRequiresPermissionToSendToIt() {
        String subscription = "SubscriptionName=target";
        Map<String, List<String>> requests = new LinkedHashMap<>();
        requests.put("CreateQueue", List.of("QueueName=team-new"));
        requests.put("SetQueueAttributes", List.of("QueueName=team-new"));
        requests.put("Subscribe", List.of("TopicName=team-a", subscription, "PushType=email", "Endpoint=a@b"));
        requests.put("SetSubscriptionAttributes", List.of("TopicName=team-a", subscription));

        requests.forEach((action, parameters) -> {
            as("TEAM").refuses(403, "AccessDenied", action, withPolicy(parameters, "bills"));
            as("CREATOR").refuses(403, "AccessDenied", action, withPolicy(parameters, "team-dead"));
            as("TEAM").call(action, withPolicy(parameters, "team-dead"));
        });
        as("TEAM").call("DeleteQueue", "QueueName=team-new");

        String topic = "TopicName=team-dead";
        as("TEAM").refuses(403, "AccessDenied", "Subscribe", topic, subscription, "PushType=queue", "Endpoint=bills");
        as("OWNER")
                .refuses(
                        403,
                        "AccessDenied",
                        "Subscribe",
                        topic,
                        subscription,
                        "PushType=http",
                        "Endpoint=http://[::1]/");
    }

    @Test
    void theAccountComesFromTheKeyEntryNotFromTheDigitsInTheKey() {
        as("OTHER").refuses(404, "QueueNotExist", "GetQueueAttributes", "QueueName=bills");
        as("123456789012").call("GetQueueAttributes", "QueueName=bills");
    }

    @Test
    void aKeyOverItsQuotaIsThrottled() {
        await().pollInterval(Duration.ofMillis(1))
                .untilAsserted(() -> as("SLOW").refuses(400, "Throttling", "ListTopic"));
    }

    @Test
    void unknownKeysAndWrongSignaturesCountAsDenied() {
        new Management(Style.V1, server.url(), "OWNER", "wrong").refuses(400, "SignatureDoesNotMatch", "ListTopic");
        as("NOBODY").refuses(404, "InvalidAccessKeyId.NotFound", "ListTopic");

        Timer denied = server.bean(MeterRegistry.class)
                .get("polyqueue.requests")
                .tags("api", "mns", "action", "ListTopic", "outcome", "denied")
                .timer();
        assertThat(denied.count()).isEqualTo(2);
    }

    private static String[] withPolicy(List<String> parameters, String target) {
        String policy =
                "DlqPolicy={\"Enabled\":true,\"MaxReceiveCount\":1,\"DeadLetterTargetQueue\":\"" + target + "\"}";
        return Stream.concat(parameters.stream(), Stream.of(policy)).toArray(String[]::new);
    }

    private static Management as(String key) {
        return new Management(Style.ACS3, server.url(), key, "secret");
    }
}
