package dev.polyqueue.api.aws.sns.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.times;

import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.sns.filter.FilterPolicy;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Definition;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;

class SubscribersTest {

    private final Subscription one = subscription(1);
    private final Subscription two = subscription(2);
    private final Topic topic = new Topic(
            1,
            new TopicKey(Provider.AWS, "123456789012", "us-east-1", "news"),
            new TopicDefinition(1_024, Duration.ofDays(1), Map.of()),
            List.of(one, two),
            0,
            0,
            0);

    @Test
    void theDeadlineCoversPoliciesThatHaveNothingToMatch() {
        assertThatThrownBy(() -> Subscribers.of(topic, messages("not JSON"), new FilterDeadline(Duration.ofNanos(-1))))
                .isInstanceOf(FilterDeadline.ExceededException.class);
    }

    @Test
    void aBatchCompilesEachPolicyOnce() {
        List<SnsMessage> batch = messages("{\"kind\":2}", "{\"kind\":3}", "{\"kind\":[1,2]}");

        try (MockedStatic<FilterPolicy> policies = mockStatic(FilterPolicy.class, CALLS_REAL_METHODS)) {
            assertThat(Subscribers.of(topic, batch, new FilterDeadline(Duration.ofMinutes(1))))
                    .isEqualTo(List.of(List.of(two), List.of(), List.of(one, two)));

            policies.verify(() -> FilterPolicy.parse(any(), any()), times(2));
        }
    }

    private static List<SnsMessage> messages(String... bodies) {
        return Stream.of(bodies)
                .map(body -> new SnsMessage(new Publication.Draft(body.getBytes(UTF_8), Attributes.NONE, null, "")))
                .toList();
    }

    private static Subscription subscription(int kind) {
        Map<String, String> attributes = Map.of(
                SubscriptionAttributes.PROTOCOL, "http",
                SubscriptionAttributes.STATUS, "CONFIRMED",
                SubscriptionAttributes.FILTER_POLICY_SCOPE, "MessageBody",
                SubscriptionAttributes.FILTER_POLICY, "{\"kind\":[" + kind + "]}");
        return new Subscription(
                kind, "s" + kind, Endpoint.external("http://s/"), "", Definition.of(attributes, null), 0, 0);
    }
}
