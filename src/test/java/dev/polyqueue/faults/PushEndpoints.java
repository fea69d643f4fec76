package dev.polyqueue.faults;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.api.mns.conformance.Receiver.Post;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.json.JsonMapper;

/** Two HTTP endpoints of one topic. One refuses every push, and the other only the first push of each message. */
final class PushEndpoints implements AutoCloseable {

    /** The dead-letter queue of the failing endpoint. The history records the topic's publishes as sends to it. */
    static final Queue DEAD_LETTERS = new Queue("pushes-dead", QueueType.SQS_STANDARD, 250_000);

    private static final String FAILING = "/failing";
    private static final String FLAKY = "/flaky";

    private final Map<String, String> tokensByPath = new ConcurrentHashMap<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private final Receiver receiver = new Receiver().answering(this::answer);

    String failingUrl() {
        return receiver.url() + FAILING;
    }

    String flakyUrl() {
        return receiver.url() + FLAKY;
    }

    /** The tokens that confirm both subscriptions. */
    List<String> awaitTokens() {
        await().until(() -> tokensByPath.size() == 2);
        return List.copyOf(tokensByPath.values());
    }

    /** The messages that the topic has taken, and that the flaky endpoint has not accepted so far. */
    List<Violation> lost(History history) {
        return history.operations().stream()
                .filter(operation -> operation.queue().equals(DEAD_LETTERS) && operation.isAcknowledged())
                .map(Operation::message)
                .distinct()
                .filter(message -> !accepted.contains(message))
                .map(message -> new Violation(Rule.NOTHING_LOST, message + " was not pushed until it was accepted"))
                .toList();
    }

    private int answer(Post post) {
        receiver.posts().clear(); // they are large
        if (post.header("x-amz-sns-message-type").equals("SubscriptionConfirmation")) {
            tokensByPath.put(
                    post.target(),
                    JsonMapper.shared().readTree(post.body()).get("Token").stringValue());
            return 204;
        }
        String message = Padding.remove(post.body());
        if (post.target().equals(FAILING) || refused.add(message)) {
            return 503;
        }
        accepted.add(message);
        return 204;
    }

    @Override
    public void close() {
        receiver.close();
    }
}
