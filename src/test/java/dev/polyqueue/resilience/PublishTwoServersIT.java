package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.RawCalls.element;
import static dev.polyqueue.resilience.RawCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A publish obeys every change that another server has acknowledged, even though nothing has announced it. */
@Slow
@UsesServerPair
class PublishTwoServersIT {

    private static final Pattern BODY = Pattern.compile("<(?:Message)?Body>([^<]*)<");

    private final RawCalls changer = new RawCalls(ServerPair.first().url());
    private final RawCalls publisher = new RawCalls(ServerPair.second().url());

    @ParameterizedTest
    @ValueSource(strings = {"", ".fifo"})
    void anSnsPublishObeysEachChange(String suffix) {
        String topic = createTopic("obeys" + suffix);
        String first = createQueue("obeys-first" + suffix);
        String second = createQueue("obeys-second" + suffix);

        unannounced(() -> {
            ok(publish(topic, "nobody"));
            String subscription = subscribe(topic, first);
            ok(publish(topic, "one"));
            subscribe(topic, second);
            ok(publish(topic, "both"));
            ok(changer.sns("SetSubscriptionAttributes&AttributeName=FilterPolicy&AttributeValue={\"a\":[1]}"
                    + "&SubscriptionArn=" + subscription));
            ok(publish(topic, "filtered"));
            ok(changer.sns("Unsubscribe&SubscriptionArn=" + subscription));
            subscribe(topic, first);
            String entry = "&PublishBatchRequestEntries.member.1.";
            assertThat(ok(publisher.sns("PublishBatch&TopicArn=" + topic + entry + "Id=only" + entry + "Message=batch"
                            + entry + "MessageGroupId=g")))
                    .containsOnlyOnce("<Id>only</Id>");
        });

        assertThat(receive(first)).containsExactlyInAnyOrder("one", "both", "batch");
        assertThat(receive(second)).containsExactlyInAnyOrder("both", "filtered", "batch");
    }

    @Test
    void anSnsPublishFindsItsTopicReplacedOrDeleted() {
        String topic = createTopic("replaced");
        String old = createQueue("replaced-old");
        String fresh = createQueue("replaced-fresh");
        subscribe(topic, old);

        unannounced(() -> {
            ok(publish(topic, "old"));
            ok(changer.sns("DeleteTopic&TopicArn=" + topic));
            subscribe(createTopic("replaced"), fresh); // which brings it to the same version
            ok(publish(topic, "fresh"));
            ok(changer.sns("DeleteTopic&TopicArn=" + topic));
            assertThat(Http.send(publish(topic, "gone")).body()).contains("<Code>NotFound</Code>");
        });

        assertThat(receive(old)).containsExactly("old");
        assertThat(receive(fresh)).containsExactly("fresh");
    }

    @Test
    void anMnsPublishObeysEachChange() {
        ok(changer.mnsPut("/topics/obeys"));
        ok(changer.mnsPut("/queues/obeys"));
        String subscription = "/topics/obeys/subscriptions/own";

        unannounced(() -> {
            ok(mnsPublish("nobody"));
            ok(changer.mns(subscription).PUT(BodyPublishers.ofString("""
                    <Subscription><Endpoint>acs:mns:cn-hangzhou:1:queues/obeys</Endpoint>
                    <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat></Subscription>""")));
            ok(mnsPublish("subscribed"));
            ok(changer.mns(subscription).DELETE());
            ok(mnsPublish("unsubscribed"));
            ok(changer.mns("/topics/obeys").DELETE());
            assertThat(Http.send(mnsPublish("gone")).body()).contains("TopicNotExist");
        });

        assertThat(bodies(changer.mns("/queues/obeys/messages?numOfMessages=16")))
                .containsExactly("subscribed");
    }

    @Test
    void noPublishMissesItsSubscriptionWhileTheTopicKeepsChanging() {
        String topic = createTopic("changing");

        unannounced(() -> IntStream.range(0, 4)
                .mapToObj(writer -> Background.run(() -> {
                    for (int round = 0; round < 8; round++) {
                        String name = "changing-" + writer + "-" + round;
                        String subscription = subscribe(topic, createQueue(name));
                        ok(publish(topic, name));
                        ok(changer.sns("Unsubscribe&SubscriptionArn=" + subscription));
                        assertThat(receive(name)).containsOnlyOnce(name);
                    }
                }))
                .toList()
                .forEach(CompletableFuture::join));
    }

    /** A server learns of the other's changes to topics only through a scheduled job. */
    private static void unannounced(Runnable requests) {
        ServerPair.second().withoutJobs(requests);
    }

    private String createTopic(String name) {
        String fifo = "&Attributes.entry.1.key=FifoTopic&Attributes.entry.1.value=true"
                + "&Attributes.entry.2.key=ContentBasedDeduplication&Attributes.entry.2.value=true";
        return element(changer.sns("CreateTopic&Name=" + name + (name.endsWith(".fifo") ? fifo : "")), "TopicArn");
    }

    private String createQueue(String name) {
        String fifo = "&Attribute.1.Name=FifoQueue&Attribute.1.Value=true";
        ok(changer.sqs("CreateQueue&QueueName=" + name + (name.endsWith(".fifo") ? fifo : "")));
        return name;
    }

    private String subscribe(String topic, String queue) {
        return element(
                changer.sns("Subscribe&Protocol=sqs&TopicArn=" + topic
                        + "&Endpoint=arn:aws:sqs:us-east-1:000000000000:" + queue
                        + "&Attributes.entry.1.key=RawMessageDelivery&Attributes.entry.1.value=true"),
                "SubscriptionArn");
    }

    private HttpRequest.Builder publish(String topic, String message) {
        return publisher.sns("Publish&MessageGroupId=g&TopicArn=" + topic + "&Message=" + message);
    }

    private HttpRequest.Builder mnsPublish(String message) {
        return publisher
                .mns("/topics/obeys/messages")
                .POST(BodyPublishers.ofString("<Message><MessageBody>" + message + "</MessageBody></Message>"));
    }

    private List<String> receive(String queue) {
        HttpRequest.Builder receive = changer.sqs(
                "ReceiveMessage&MaxNumberOfMessages=10&QueueUrl=" + changer.url() + "/000000000000/" + queue);
        List<String> all = new ArrayList<>();
        for (List<String> some = bodies(receive); !some.isEmpty(); some = bodies(receive)) {
            all.addAll(some);
        }
        return all;
    }

    private static List<String> bodies(HttpRequest.Builder receive) {
        return BODY.matcher(ok(receive)).results().map(match -> match.group(1)).toList();
    }
}
