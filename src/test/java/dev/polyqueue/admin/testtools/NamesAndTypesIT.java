package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static dev.polyqueue.admin.testtools.TestAccount.encode;
import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.model.Base64TopicMessage;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.MessagePropertyValue;
import com.aliyun.mns.model.PropertyType;
import com.aliyun.mns.model.SubscriptionMeta;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;

/** Checks take the names that the console shows, and compare attributes as filters do. */
class NamesAndTypesIT {

    private final CreatedAccount test = CreatedAccount.with("""
            sqs:
              queues: [{name: orders}, {name: other}]
            oci:
              queues: [{displayName: 'in/out; 100%', compartmentId: shop}]
            mns:
              queues: [{name: mails}, {name: spare}]
              topics: [{name: bulletin}]
            """);
    private final TestAccount tools = test.tools;
    private final SnsClient sns = Sns.client(TestServer.shared().url(), tools.number, "secret", "us-east-1");
    private final String ordersArn = "arn:aws:sqs:us-east-1:" + tools.number + ":orders";
    private final String topic = sns.createTopic(create -> create.name("shop")).topicArn();

    @AfterEach
    void closeClients() {
        test.close();
        sns.close();
    }

    @Test
    void anSqsQueueIsNamedByItsUrlOrArnEverywhere() {
        tools.send(test.url("other"), "other");
        tools.send(test.url("orders"), "order");

        for (String name : List.of(test.url("orders"), ordersArn, "orders@us-east-1")) {
            assertThat(values(tools.get("events?queue=" + encode(name)), "body"))
                    .containsExactly("order");
            assertThat(tools.requests("action=SendMessage&queue=" + encode(name)))
                    .hasSize(1);
            failure(tools.get("queues/" + encode(name) + "/idle"), 408, "Timeout");
            assertThat(tools.post("faults", "{\"queue\": \"" + name + "\", \"duplicate\": true}")
                            .at("/queue")
                            .stringValue())
                    .isEqualTo("orders");
        }
        failure(tools.get("events?queue=" + ordersArn.replace("us-east-1", "eu-west-1")), 409, "UnknownQueue");
    }

    @Test
    void aTriggersQueueMayBeNamedByItsUrl() {
        String path = "queues/" + encode(test.url("orders")) + "/triggers";
        String closed = "{\"endpoint\": \"http://127.0.0.1:1/invocations\"}";

        failure(tools.post(path, closed), 409, "HandlerNotReached");
    }

    @Test
    void anOciDisplayNameMayHaveCharactersThatPathsReserve() {
        test.put(test.ocid("in/out; 100%"), "job");

        assertThat(failure(tools.get("queues/in%2Fout%3B%20100%25/idle"), 408, "Timeout"))
                .contains("is waiting in in/out; 100%");
        assertThat(tools.get("queues/in%2Fout/messages").status())
                .as("other paths stay strict")
                .isEqualTo(400);
    }

    @Test
    void aRequestCheckRefusesANameThatItCannotTellFromAnother() {
        tools.createQueueIn("eu-west-1", "orders");

        assertThat(tools.get("requests?queue=orders").status()).isEqualTo(200);
        assertThat(tools.get("requests?queue=orders@eu-west-1").at("/detail").stringValue())
                .contains("cannot distinguish orders@eu-west-1 from others");
    }

    @Test
    void anSnsTopicIsNamedByItsArnAndASubscriptionByItsFunction() {
        String function = "arn:aws:lambda:us-east-1:" + tools.number + ":function:bill";
        sns.subscribe(subscribe -> subscribe.topicArn(topic).protocol("lambda").endpoint(function));
        sns.publish(publish -> publish.topicArn(topic).message("order"));

        assertThat(values(tools.get("events?type=skipped&subscription=bill&wait=60s&topic=" + topic), "endpoint"))
                .containsExactly(function);
        assertThat(tools.requests("action=Publish&topic=" + topic)).hasSize(1);
    }

    @Test
    void mnsIsNamedByUrlsAndArnsAndASubscriptionByItsQueue() {
        var bulletin = test.mns.getTopicRef("bulletin");
        var subscription = new SubscriptionMeta();
        subscription.setSubscriptionName("to-mails");
        String owner = "acs:mns:cn-local:" + tools.number + ":";
        subscription.setEndpoint(owner + "queues/mails");
        bulletin.subscribe(subscription);
        var message = new Base64TopicMessage();
        message.setMessageBody("letter");
        bulletin.publishMessage(message);

        for (String name : List.of(owner + "/topics/bulletin", bulletin.getTopicURL())) {
            assertThat(values(
                            tools.get("events?type=pushed&subscription=mails&wait=60s&topic=" + encode(name)),
                            "subscription"))
                    .containsExactly("to-mails");
        }
        test.sendToMns("spare", "other");
        for (String name :
                List.of(owner + "queues/mails", test.mns.getQueueRef("mails").getQueueURL())) {
            assertThat(values(tools.get("events?type=sent&wait=60s&queue=" + encode(name)), "queue"))
                    .containsExactly("mails");
        }
    }

    @Test
    void aCheckMatchesTheAttributesThatAFilterPolicyMatches() {
        List<String> attributes = List.of(
                "Number 7.5",
                "Number 007.500",
                "Number 75e-1",
                "String 7.5",
                "String.Array [1, 7.5]",
                "String.Array [\"7.5\"]",
                "Number 8");
        subscribe("orders", "{\"n\": [{\"numeric\": [\"=\", 7.5]}]}");
        subscribe("other", "{\"n\": [\"7.5\"]}");
        for (String attribute : attributes) {
            String[] parts = attribute.split(" ", 2);
            var value = MessageAttributeValue.builder().dataType(parts[0]).stringValue(parts[1]);
            sns.publish(publish ->
                    publish.topicArn(topic).message(attribute).messageAttributes(Map.of("n", value.build())));
        }

        assertThat(published("7.5"))
                .containsExactly("Number 7.5", "Number 007.500", "Number 75e-1", "String.Array [1, 7.5]")
                .containsExactlyInAnyOrderElementsOf(
                        values(tools.get("events?queue=orders&exactly=4&wait=60s"), "decodedBody"));
        assertThat(published("\"7.5\""))
                .containsExactly("String 7.5", "String.Array [\"7.5\"]")
                .containsExactlyInAnyOrderElementsOf(
                        values(tools.get("events?queue=other&exactly=2&wait=60s"), "decodedBody"));
        assertThat(failure(tools.get("events?topic=shop&type=published&atLeast=1&attribute.n=%228%22"), 408, "Timeout"))
                .contains("attribute.n=8 (of type Number, not String)");
    }

    @Test
    void mnsPropertiesAreComparedByTheirTypes() {
        Message message = new Message("letter");
        message.setUserProperties(Map.of(
                "number", new MessagePropertyValue(PropertyType.NUMBER, "007.50"),
                "text", new MessagePropertyValue(PropertyType.STRING, "7.5"),
                "flag", new MessagePropertyValue(PropertyType.BOOLEAN, "TRUE")));
        test.mns.getQueueRef("mails").putMessage(message);

        assertThat(values(
                        tools.get("events?attribute.number=7.5&attribute.text=%227.5%22&attribute.flag=true"), "queue"))
                .containsExactly("mails");
        assertThat(failure(tools.get("events?atLeast=1&attribute.text=7.5"), 408, "Timeout"))
                .contains("(of type STRING, not Number)");
    }

    private void subscribe(String queue, String filter) {
        sns.subscribe(subscribe -> subscribe
                .topicArn(topic)
                .protocol("sqs")
                .endpoint(ordersArn.replace("orders", queue))
                .attributes(Map.of("FilterPolicy", filter)));
    }

    private List<String> published(String value) {
        return values(tools.get("events?topic=shop&type=published&attribute.n=" + encode(value)), "body");
    }
}
