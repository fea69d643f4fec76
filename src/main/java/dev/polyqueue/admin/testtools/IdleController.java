package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.web.InvalidRequest;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Waits until the consumers of a queue have nothing left to do. */
@Tag(name = "Events")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsConfiguration.PATH + "/queues")
class IdleController {

    /** How long to wait before the next count if there is no event: another server may have deleted the last message. */
    private static final int RECOUNT_MILLIS = 250;

    private static final int MAX_EXPLAINED = 5;

    private final QueueService queues;
    private final MessageService messages;
    private final History history;
    private final ApiNames apis;
    private final MessageLocator locator;
    private final Executor executor;

    IdleController(
            QueueService queues,
            MessageService messages,
            History history,
            ApiNames apis,
            MessageLocator locator,
            Executor testToolsExecutor) {
        this.queues = queues;
        this.messages = messages;
        this.history = history;
        this.apis = apis;
        this.locator = locator;
        this.executor = testToolsExecutor;
    }

    /** How many messages are left, in all consumer groups of the queue. Dead letters do not count. */
    record Left(long visible, long inFlight, long delayed) {

        Left plus(MessageCounts more) {
            return new Left(visible + more.visible(), inFlight + more.inFlight(), delayed + more.delayed());
        }

        boolean isNone() {
            return visible + inFlight + delayed == 0;
        }
    }

    /** The response if messages are left when the wait is over. */
    record NotIdle(String code, String message, int status, Left messages) {}

    /**
     * Waits until the consumers of a queue are done. Responds when no message of the queue is visible, delayed or in
     * flight. Dead letters do not count.
     *
     * @param name name of the queue, or the last part of its OCID
     * @param region region of the queue, if there are several with that name
     * @param wait the longest time to wait, such as {@code 5s} or {@code 200ms}, up to 10 minutes
     */
    @GetMapping("/{queue}/idle")
    @ApiResponse(
            responseCode = "200",
            description = "No messages are left",
            content = @Content(schema = @Schema(implementation = Left.class)))
    @ApiResponse(
            responseCode = "408",
            description = "Messages are left, and the text says where they are",
            content = @Content(schema = @Schema(implementation = NotIdle.class)))
    CompletableFuture<ResponseEntity<?>> awaitIdle(
            TestAccounts accounts,
            @PathVariable("queue") String name,
            @RequestParam(required = false) @Nullable String region,
            @RequestParam(defaultValue = "0s") String wait) {
        Queue queue = find(accounts, region, name);
        return new Check(queue, Durations.wait(wait)).begin();
    }

    private Queue find(TestAccounts accounts, @Nullable String region, String name) {
        List<Queue> all = accounts.names().stream()
                .flatMap(account -> queues.ofAccount(account).stream())
                .toList();
        List<Queue> named = all.stream()
                .filter(queue -> name.equals(apis.queueName(queue))
                        || name.equals(queue.key().name()))
                .filter(queue -> region == null || region.equals(queue.key().region()))
                .toList();
        if (named.size() == 1) {
            return named.get(0);
        }
        String known =
                all.stream().map(apis::queueName).distinct().sorted().limit(20).collect(Collectors.joining(", "));
        throw new InvalidRequest(
                named.isEmpty()
                        ? "There is no queue " + name + " in account " + String.join(", ", accounts.names())
                                + (known.isEmpty() ? ", which has no queues" : ". The queues are " + known)
                        : "There are several queues " + name + ". Add account or region: "
                                + named.stream()
                                        .map(queue -> "account=" + queue.account() + "&region="
                                                + queue.key().region())
                                        .sorted()
                                        .collect(Collectors.joining(", ")));
    }

    /** A request that waits. */
    private final class Check {

        private final Queue queue;
        private final Duration wait;
        private final CompletableFuture<ResponseEntity<?>> response = new CompletableFuture<>();
        private final EventFeed feed;
        /** How often a count was asked for since the running one began. */
        private final AtomicInteger requested = new AtomicInteger();

        private final AtomicBoolean recountPlanned = new AtomicBoolean();

        Check(Queue queue, Duration wait) {
            this.queue = queue;
            this.wait = wait;
            this.feed = new EventFeed(
                    history, Set.of(queue.account()), history.lastNumber(), executor, events -> requestCount());
        }

        CompletableFuture<ResponseEntity<?>> begin() {
            return feed.startUntil(response, wait);
        }

        private void requestCount() {
            if (requested.getAndIncrement() == 0) {
                count();
            }
        }

        private void count() {
            int served = requested.get();
            boolean last = feed.isOver();
            CompletableFuture<Left> left = CompletableFuture.completedFuture(new Left(0, 0, 0));
            for (var group : queue.consumerGroups()) {
                left = left.thenCombine(messages.counts(queue, group), Left::plus);
            }
            left.whenComplete((counted, failure) -> {
                if (failure != null) {
                    response.completeExceptionally(failure);
                } else if (counted.isNone()) {
                    response.complete(ResponseEntity.ok(counted));
                } else if (last) {
                    response.complete(ResponseEntity.status(408)
                            .body(new NotIdle("Timeout", explanation(counted), 408, counted)));
                } else if (requested.addAndGet(-served) > 0) {
                    count();
                } else if (recountPlanned.compareAndSet(false, true)) {
                    CompletableFuture.delayedExecutor(RECOUNT_MILLIS, TimeUnit.MILLISECONDS, executor)
                            .execute(() -> {
                                recountPlanned.set(false);
                                feed.wake();
                            });
                }
            });
        }

        private String explanation(Left left) {
            String counts = "%s has %d visible messages, %d in flight and %d delayed after %d ms."
                    .formatted(apis.queueName(queue), left.visible(), left.inFlight(), left.delayed(), wait.toMillis());
            return history.messagesIn(queue).stream()
                    .limit(MAX_EXPLAINED)
                    .map(message -> "\n- " + locator.describe(message) + ".")
                    .collect(Collectors.joining("", counts, ""));
        }
    }
}
