package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A pushSender for topics of OCI, which has no topics of its own. Each endpoint answers as the test says. */
final class TestPushSender implements PushSender {

    /** The address of subscriptions that get a body of their own. */
    static final String ENVELOPED = "enveloped";

    /** The address of subscriptions that get one push a second. */
    static final String THROTTLED = "throttled";

    /** The address of subscriptions for whose queue no message can be written. */
    static final String UNWRITABLE = "unwritable";

    /** The address of subscriptions whose outcomes cannot be reported. */
    static final String UNREPORTABLE = "unreportable";

    private final Map<String, Function<Push, CompletableFuture<Boolean>>> endpoints = new ConcurrentHashMap<>();
    private final Map<String, List<Push>> tries = new ConcurrentHashMap<>();
    private final Map<String, List<Push.Outcome>> outcomes = new ConcurrentHashMap<>();
    private final Map<String, String> errors = new ConcurrentHashMap<>();

    void fail(String address, String error) {
        errors.put(address, error);
        answer(address, false);
    }

    void answer(String address, boolean taken) {
        answer(address, push -> CompletableFuture.completedFuture(taken));
    }

    void answer(String address, Function<Push, CompletableFuture<Boolean>> answer) {
        endpoints.put(address, answer);
    }

    List<Push> tries(String address) {
        return tries.computeIfAbsent(address, endpoint -> new CopyOnWriteArrayList<>());
    }

    List<Push.Outcome> outcomes(String address) {
        return outcomes.computeIfAbsent(address, endpoint -> new CopyOnWriteArrayList<>());
    }

    static String body(Push push) {
        return new String(push.publication().draft().body(), StandardCharsets.UTF_8);
    }

    @Override
    public Optional<String> whySkipped(Topic topic, Subscription subscription, Publication.Draft draft) {
        return Optional.empty();
    }

    @Override
    public Provider provider() {
        return Provider.OCI;
    }

    @Override
    public NewMessage write(Push push, Queue queue) {
        Publication.Draft draft = push.publication().draft();
        if (push.subscription().endpoint().address().equals(UNWRITABLE)) {
            throw new UnsupportedOperationException("on purpose");
        }
        if (push.subscription().endpoint().address().equals(ENVELOPED)) {
            return NewMessage.standard(draft.body().clone(), draft.attributes(), 0);
        }
        return queue.isFifo()
                ? NewMessage.fifo(draft.body(), draft.attributes(), 0, "group", body(push))
                : NewMessage.standard(draft.body(), draft.attributes(), 0);
    }

    @Override
    public CompletableFuture<AttemptResult> send(Push push) {
        String address = push.subscription().endpoint().address();
        tries(address).add(push);
        return endpoints
                .get(address)
                .apply(push)
                .thenApply(taken -> taken ? AttemptResult.ACCEPTED : AttemptResult.failed(errors.get(address)));
    }

    @Override
    public OptionalInt maxPerSecond(Topic topic, Subscription subscription) {
        return subscription.endpoint().address().equals(THROTTLED) ? OptionalInt.of(1) : OptionalInt.empty();
    }

    @Override
    public Optional<Failure> latestFailure(Subscription subscription) {
        return Optional.empty();
    }

    @Override
    public void ended(Push push, Push.Outcome outcome, @Nullable String reason) {
        if (push.subscription().endpoint().address().equals(UNREPORTABLE)) {
            throw new UnsupportedOperationException("on purpose");
        }
        outcomes(push.subscription().endpoint().address()).add(outcome);
    }
}
