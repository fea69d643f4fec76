package dev.polyqueue.api.aws.lambda.invoke;

import dev.polyqueue.api.aws.lambda.invoke.KeyedSemaphore.Permit;
import dev.polyqueue.engine.message.MemoryBudget;
import java.util.concurrent.CompletableFuture;

/**
 * Bounds the memory for large answers by letting them take turns: one for each URL, and a few in all. They are not
 * charged to the {@link MemoryBudget}, where a stalled answer would take the room of ordinary requests.
 */
final class AnswerMemory {

    /** Lambda's limit for the response of a synchronous invocation. */
    static final int MAX_ANSWER_BYTES = (6 << 20) + 100;

    /** With two turns, a single stalled endpoint delays no other. */
    private static final int MIN_TURNS = 2;

    private static final String ALL_URLS = "";

    private final KeyedSemaphore permits = new KeyedSemaphore();
    private final int turns;

    AnswerMemory(MemoryBudget budget) {
        this.turns = (int) Math.max(MIN_TURNS, budget.maxForBackground() / MAX_ANSWER_BYTES);
    }

    /** Completes when a large answer of the URL may be read. The turn lasts until {@code end} completes. */
    CompletableFuture<?> awaitTurn(String url, CompletableFuture<?> end) {
        return take(url, 1, end).thenCompose(_ -> take(ALL_URLS, turns, end));
    }

    private CompletableFuture<Permit> take(String key, int limit, CompletableFuture<?> end) {
        Permit permit = permits.request(key, limit);
        var _ = end.whenComplete((_, _) -> permit.close());
        return permit.granted();
    }
}
