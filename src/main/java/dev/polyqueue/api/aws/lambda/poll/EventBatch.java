package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.invoke.InvocationPermit;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one event. A batch asks for a permit for the function's URL, and is invoked when it has one. It
 * starts over if it does not reach the function. Not thread-safe.
 *
 * <p>Messages are received before the permit is requested. A long poll that held a permit would starve the other
 * mappings of a URL whose {@code concurrency} is 1.
 */
final class EventBatch {

    /**
     * @param response names all messages unless the outcome is a success
     * @param unanswered see {@link Outcome}
     */
    record Result(Outcome.Kind outcome, BatchResponse response, boolean unanswered) {

        boolean hasReachedFunction() {
            return outcome.hasReachedFunction();
        }
    }

    /** Why a batch was begun. A {@link Backoff} has probes after its pauses, and trials during them. */
    enum Purpose {
        NORMAL,
        PROBE,
        TRIAL
    }

    private final Invoker invoker;
    private final Runnable onChange;
    private final Purpose purpose;
    private List<HeldMessage> messages;
    private @Nullable CompletableFuture<InvocationPermit> permit;
    private @Nullable CompletableFuture<Result> invocation;
    private boolean repeated;
    private boolean suspect;

    /** @param onChange runs when a permit is granted, and when an invocation ends */
    EventBatch(List<HeldMessage> messages, Purpose purpose, Invoker invoker, Runnable onChange) {
        this.messages = messages;
        this.purpose = purpose;
        this.invoker = invoker;
        this.onChange = onChange;
    }

    List<HeldMessage> messages() {
        return messages;
    }

    void retain(UnaryOperator<List<HeldMessage>> choose) {
        messages = choose.apply(messages);
    }

    Purpose purpose() {
        return purpose;
    }

    boolean isInvoked() {
        return invocation != null;
    }

    /** Whether it is being invoked, and nothing suggests that the function is down. */
    boolean isAtFunction() {
        return isInvoked() && !repeated;
    }

    /** Whether its own messages may be why it has not reached the function. Other batches then go first. */
    boolean isSuspect() {
        return suspect;
    }

    /** Forgets its earlier attempts, because another batch has reached the function since. */
    void functionIsUp() {
        repeated = false;
        suspect = false;
    }

    /** Whether it has neither asked for a permit nor been invoked. */
    boolean isIdle() {
        return permit == null && invocation == null;
    }

    void askForPermit(Endpoint endpoint) {
        permit = invoker.awaitPermit(endpoint);
        var _ = permit.thenRun(onChange);
    }

    void giveUpPermit() {
        if (permit != null && !permit.cancel(false)) {
            permit.join().close();
        }
        permit = null;
    }

    void invokeIfPermitted() {
        if (permit == null || !permit.isDone()) {
            return;
        }
        List<byte[]> records = messages.stream().map(HeldMessage::record).toList();
        Set<String> ids = messages.stream().map(HeldMessage::id).collect(Collectors.toSet());
        // The answer is read on the invoker's thread, so that it is freed before the next large one is admitted.
        invocation = permit.join().invoke(() -> SqsEvent.of(records)).thenApply(outcome -> read(outcome, ids));
        permit = null;
        var _ = invocation.whenComplete((_, _) -> onChange.run());
    }

    private static Result read(Outcome outcome, Set<String> ids) {
        return new Result(
                outcome.kind(),
                outcome.kind() == Outcome.Kind.SUCCESS
                        ? BatchResponse.read(outcome.body(), ids)
                        : BatchResponse.failure(ids, outcome.reason()),
                outcome.unanswered());
    }

    /** The result, if the invocation has ended. The batch can then be invoked again. */
    Optional<Result> takeResult() {
        CompletableFuture<Result> ended = invocation;
        if (ended == null || !ended.isDone()) {
            return Optional.empty();
        }
        invocation = null;
        repeated = true;
        Result result = ended.join();
        suspect |= result.unanswered();
        return Optional.of(result);
    }
}
