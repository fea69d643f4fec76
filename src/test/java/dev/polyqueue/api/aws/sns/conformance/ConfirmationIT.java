package dev.polyqueue.api.aws.sns.conformance;

import static dev.polyqueue.api.aws.sns.conformance.Sns.assertError;
import static dev.polyqueue.api.aws.sns.conformance.Sns.assertInvalid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sqs.conformance.RawSqs;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.model.Subscription;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Contract(value = "3.3", evidence = Evidence.RECORDED)
class ConfirmationIT {

    private final Sns sns = Sns.newAccount();
    private final String topic = sns.topic();
    private final RawSqs http = new RawSqs(sns.server);

    @AutoClose
    private final Receiver receiver = new Receiver();

    private String subscribe() {
        return sns.subscribe(topic, "http", receiver.url(), Map.of("RawMessageDelivery", "true"));
    }

    /** Waits for a post, counted from 1. */
    private JsonNode post(int number) {
        await().until(() -> receiver.posts().size() >= number);
        return JsonMapper.shared().readTree(receiver.bodies().get(number - 1));
    }

    private int follow(JsonNode confirmation) {
        String link = confirmation.path("SubscribeURL").stringValue();
        return http.get(link.substring(sns.server.url().length())).status();
    }

    private int unsubscribeUnsigned(String arn) {
        return http.get("/?Action=Unsubscribe&SubscriptionArn=" + arn).status();
    }

    private String confirm(String topicArn, String token) {
        return sns.client
                .confirmSubscription(request -> request.topicArn(topicArn).token(token))
                .subscriptionArn();
    }

    private List<String> listed() {
        return sns.client.listSubscriptionsByTopic(request -> request.topicArn(topic)).subscriptions().stream()
                .map(Subscription::subscriptionArn)
                .toList();
    }

    private Map<String, String> attributes(String arn) {
        return sns.subscriptionAttributes(arn);
    }

    private static String token(JsonNode confirmation) {
        return confirmation.path("Token").stringValue();
    }

    @Test
    void anHttpEndpointGetsALinkThatConfirmsItsSubscription() {
        assertThat(sns.client
                        .subscribe(request ->
                                request.topicArn(topic).protocol("http").endpoint(receiver.url()))
                        .subscriptionArn())
                .isEqualTo("pending confirmation");

        JsonNode confirmation = post(1);
        assertThat(String.join(" ", confirmation.propertyNames()))
                .isEqualTo("Type MessageId Token TopicArn Message SubscribeURL Timestamp SignatureVersion Signature"
                        + " SigningCertURL");
        assertThat(confirmation.path("Type").stringValue()).isEqualTo("SubscriptionConfirmation");
        assertThat(confirmation.path("Message").stringValue())
                .isEqualTo("You have chosen to subscribe to the topic " + topic + ".\n"
                        + "To confirm the subscription, visit the SubscribeURL included in this message.");
        assertThat(token(confirmation)).matches("[0-9a-f]{100,}");
        assertThat(confirmation.path("SubscribeURL").stringValue())
                .isEqualTo(sns.server.url() + "/?Action=ConfirmSubscription&TopicArn=" + topic + "&Token="
                        + token(confirmation));
        assertThat(listed()).containsExactly("PendingConfirmation");

        assertThat(follow(confirmation)).isEqualTo(200);

        assertThat(attributes(listed().get(0)))
                .containsEntry("PendingConfirmation", "false")
                .containsEntry("ConfirmationWasAuthenticated", "false");
    }

    @Test
    @Contract(value = "3.3", evidence = Evidence.DOCUMENTED)
    void messagesPublishedWhileASubscriptionIsPendingAreNeverDelivered() {
        subscribe();
        sns.publish(topic, "\"early\"");
        follow(post(1));

        sns.publish(topic, "\"late\"");

        assertThat(post(2).stringValue()).isEqualTo("late");
    }

    @Test
    void theTokenAloneSelectsTheSubscription() {
        String arn = subscribe();
        String token = token(post(1));
        String forged = (token.startsWith("0") ? "1" : "0") + token.substring(1);

        assertInvalid("Topic", () -> confirm("topic", token));
        assertInvalid("Topic", () -> confirm(topic.replace(Sns.REGION, "us-west-2"), token));
        assertError(400, "InvalidParameter", "Invalid token", () -> confirm(topic, "xyz"));
        for (String unknown : List.of(forged, "abc", "00".repeat(100))) {
            assertInvalid("Token", () -> confirm(topic, unknown));
        }
        assertThat(listed()).containsExactly("PendingConfirmation");

        assertThat(confirm(topic + "-other", token)).isEqualTo(arn);
        assertThat(confirm(topic, token)).isEqualTo(arn);
        assertThat(attributes(arn)).containsEntry("ConfirmationWasAuthenticated", "true");
    }

    @Test
    void aConfirmationLinkIsRefusedIfItsTopicArnIsMalformedOrInAnotherRegion() {
        String arn = subscribe();
        String link = "/?Action=ConfirmSubscription&Token=" + token(post(1)) + "&TopicArn=";

        for (String altered : List.of(topic.replace(Sns.REGION, "us-west-2"), topic.replace(Sns.REGION, ""), "topic")) {
            RawSqs.Answer refused = http.get(link + altered);
            assertThat(refused.status()).as(altered).isEqualTo(400);
            assertThat(refused.body())
                    .contains("<Code>InvalidParameter</Code>", "<Message>Invalid parameter: Topic</Message>");
        }
        assertThat(listed()).containsExactly("PendingConfirmation");

        assertThat(http.get(link + topic + "-other").status()).isEqualTo(200);
        assertThat(listed()).containsExactly(arn);
    }

    @Test
    @Contract(value = "3.3", evidence = Evidence.ASSUMED)
    void aPendingSubscriptionExpiresWithItsTokenAfterTwoDays() {
        String arn = subscribe();
        String token = token(post(1));

        sns.advanceClock(Duration.ofHours(47));
        assertThat(listed()).hasSize(1);
        sns.advanceClock(Duration.ofHours(1));

        assertThat(listed()).isEmpty();
        assertInvalid("Token", () -> confirm(topic, token));
        assertThat(subscribe()).isNotEqualTo(arn);
    }

    @Test
    @Contract(value = "3.1", evidence = Evidence.ASSUMED)
    void subscribingAgainWhilePendingSendsTheConfirmationAgain() {
        String arn = subscribe();
        JsonNode first = post(1);

        assertThat(subscribe()).isEqualTo(arn);

        assertThat(token(post(2))).isEqualTo(token(first));
        follow(first);
        sns.advanceClock(Duration.ofDays(3));
        assertThat(listed()).containsExactly(arn);
    }

    @Test
    @Contract(
            value = {"3.1", "3.3"},
            evidence = Evidence.DOCUMENTED)
    void aQueueInAnotherAccountGetsAConfirmation() {
        Sns other = Sns.newAccount();
        String queue = other.queue();
        String arn = sns.subscribe(topic, "sqs", queue, Map.of("RawMessageDelivery", "true"));
        assertThat(listed()).containsExactly("PendingConfirmation");

        String body = await().until(() -> other.bodies(queue), bodies -> !bodies.isEmpty())
                .get(0);
        follow(JsonMapper.shared().readTree(body));
        sns.publish(topic, "hello");

        assertThat(listed()).containsExactly(arn);
        assertThat(other.bodies(queue)).containsExactly("hello");
    }

    @Test
    @Contract(value = "3.4", evidence = Evidence.RECORDED)
    void afterAnUnsignedUnsubscribeANewTokenRestoresTheSubscription() {
        String arn = subscribe();
        follow(post(1));

        assertThat(unsubscribeUnsigned(arn)).isEqualTo(200);

        JsonNode farewell = post(2);
        assertThat(farewell.path("Type").stringValue()).isEqualTo("UnsubscribeConfirmation");
        assertThat(farewell.path("Message").stringValue())
                .isEqualTo("You have chosen to deactivate subscription " + arn + ".\nTo cancel this operation and"
                        + " restore the subscription, visit the SubscribeURL included in this message.");
        assertThat(listed()).isEmpty();
        assertThat(sns.client.listSubscriptions().subscriptions()).isEmpty();
        assertError(404, "NotFound", "Subscription does not exist", () -> attributes(arn));
        assertThat(follow(post(1))).isEqualTo(400);
        sns.publish(topic, "\"missed\"");

        assertThat(follow(farewell)).isEqualTo(200);

        assertThat(listed()).containsExactly(arn);
        sns.publish(topic, "\"welcome\"");
        assertThat(post(3).stringValue()).isEqualTo("welcome");
    }

    @Test
    @Contract(value = "3.4", evidence = Evidence.DOCUMENTED)
    void authenticateOnUnsubscribeRefusesUnsignedRequests() {
        String arn = subscribe();
        String token = token(post(1));
        sns.client.confirmSubscription(
                request -> request.topicArn(topic).token(token).authenticateOnUnsubscribe("true"));
        String ofQueue = sns.subscribe(topic, "sqs", sns.queue(), Map.of());

        assertThat(unsubscribeUnsigned(arn)).isEqualTo(403);
        assertThat(unsubscribeUnsigned(ofQueue)).isEqualTo(403);

        sns.client.unsubscribe(request -> request.subscriptionArn(arn));
        assertThat(listed()).containsExactly(ofQueue);
    }

    @Test
    @Contract(value = "3.4", evidence = Evidence.ASSUMED)
    void aPendingSubscriptionCanBeDeleted() {
        String arn = subscribe();
        JsonNode confirmation = post(1);

        sns.client.unsubscribe(request -> request.subscriptionArn(arn));

        assertThat(listed()).isEmpty();
        assertThat(follow(confirmation)).isEqualTo(400);
    }
}
