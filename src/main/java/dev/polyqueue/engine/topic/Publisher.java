package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.PushAttemptRunner.Result;
import dev.polyqueue.engine.topic.PushAttemptRunner.Retry;
import dev.polyqueue.engine.topic.PushAttemptRunner.Target;
import dev.polyqueue.engine.topic.PushChange.Add;
import dev.polyqueue.engine.topic.PushChange.NewPush;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Publishes messages to topics.
 *
 * <p>A publish is one send, which commits together with the topic's own rows. With separate commits, a crash between
 * them would duplicate the message. The cost is that a lock on one subscribed queue delays the whole publish.
 */
@Component
public final class Publisher {

    /**
     * A message and the subscriptions that should get it.
     *
     * @param deduplicationId required in a FIFO topic, otherwise null
     */
    public record Entry(
            Publication.Draft draft,
            List<Subscription> subscriptions,
            @Nullable DeduplicationId deduplicationId) {

        /** An entry for a standard topic. */
        public Entry(Publication.Draft draft, List<Subscription> subscriptions) {
            this(draft, subscriptions, null);
        }
    }

    private final MessageService messages;
    private final PushService store;
    private final BacklogService backlogs;
    private final PushAttemptRunner attemptRunner;
    private final Dispatcher dispatcher;
    private final MemoryBudget memory;
    private final UniqueIdGenerator ids;
    private final ClockRegistry clocks;
    private final Distribution distribution;
    private final Executor lookups;

    /**
     * @param lookups retries a publish that contained duplicates or used an outdated topic. The retry may block, so it
     *     must not run on a writer thread
     */
    Publisher(
            MessageService messages,
            PushService store,
            BacklogService backlogs,
            PushAttemptRunner attemptRunner,
            Dispatcher dispatcher,
            MemoryBudget memory,
            UniqueIdGenerator ids,
            ClockRegistry clocks,
            Distribution distribution,
            @Qualifier("applicationTaskExecutor") Executor lookups) {
        this.messages = messages;
        this.store = store;
        this.backlogs = backlogs;
        this.attemptRunner = attemptRunner;
        this.dispatcher = dispatcher;
        this.memory = memory;
        this.ids = ids;
        this.clocks = clocks;
        this.distribution = distribution;
        this.lookups = lookups;
    }

    /**
     * Publishes a message to those subscriptions of a standard topic whose tag filter matches; otherwise like
     * {@link #publish}.
     */
    public CompletableFuture<Publication> publishByTag(
            Topic cached, Supplier<Topic> current, Function<Topic, Publication.Draft> message) {
        return onCurrentTopic(cached, current, (topic, check) -> {
            Publication.Draft draft = message.apply(topic);
            List<Subscription> wanted = topic.subscriptions().stream()
                    .filter(subscription -> subscription.wants(draft.tag()))
                    .toList();
            return fanOut(topic, check, List.of(new Entry(draft, wanted)))
                    .thenApply(fanout -> fanout.publications.getFirst());
        });
    }

    /**
     * Publishes messages, all or none. A FIFO topic leaves out duplicates.
     *
     * <p>A single commit puts the messages into the subscribed queues in the given order, formatted by the
     * {@link PushSender}. If a queue is missing or refuses a message and there is no retry, the message goes to the
     * subscription's dead-letter queue instead. Every other delivery is stored as a push and continues in the
     * background.
     *
     * <p>Blocks only to look up subscribed queues that are not cached, and on Citus the topic. The future fails with
     * {@link dev.polyqueue.engine.EngineException}.
     *
     * @param cached the topic as this server knows it. If it turns out to be outdated, nothing is stored
     * @param current then reads it from the database, or throws the API's error
     * @param messages checks the messages against the topic, and chooses their subscriptions. Called at most twice
     */
    public CompletableFuture<List<Published>> publish(
            Topic cached, Supplier<Topic> current, Function<Topic, List<Entry>> messages) {
        return onCurrentTopic(cached, current, (topic, check) -> publish(topic, check, messages.apply(topic)));
    }

    /**
     * The second attempt needs no check, because its topic was read after the request had arrived. So a topic that
     * keeps changing cannot starve its publishers.
     */
    private <T> CompletableFuture<T> onCurrentTopic(
            Topic cached,
            Supplier<Topic> current,
            BiFunction<Topic, @Nullable VersionCheck, CompletableFuture<T>> attempt) {
        if (distribution.citus()) {
            // Only the coordinator has the topic table, and a writer that waited for it would hold up its whole batch
            return attempt.apply(current.get(), null);
        }
        return attempt.apply(cached, new VersionCheck(cached))
                .exceptionallyCompose(failure -> EngineException.causeOf(failure) instanceof TopicChangedException
                        ? CompletableFuture.supplyAsync(() -> attempt.apply(current.get(), null), lookups)
                                .thenCompose(Function.identity())
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<List<Published>> publish(Topic topic, @Nullable VersionCheck check, List<Entry> entries) {
        if (entries.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        if (topic.isFifo()) {
            return publishFifo(topic, check, entries, new HashMap<>());
        }
        return fanOut(topic, check, entries)
                .thenApply(fanout -> fanout.publications.stream()
                        .map(publication -> new Published(publication.id(), 0))
                        .toList());
    }

    /**
     * Publishes the entries of a FIFO topic that have no result yet. A transaction that finds duplicates stores
     * nothing, and is repeated without them. Each repetition has fewer entries, so the recursion ends.
     */
    private CompletableFuture<List<Published>> publishFifo(
            Topic topic, @Nullable VersionCheck check, List<Entry> entries, Map<DeduplicationId, Published> results) {
        Map<DeduplicationId, Entry> remaining = new LinkedHashMap<>();
        entries.forEach(entry -> remaining.putIfAbsent(deduplicationId(entry), entry));
        remaining.keySet().removeAll(results.keySet());
        return fanOut(topic, check, List.copyOf(remaining.values())).thenCompose(fanout -> {
            FifoSequencing sequencing = Objects.requireNonNull(fanout.sequencing);
            results.putAll(sequencing.results());
            if (!results.keySet().containsAll(remaining.keySet())) {
                return CompletableFuture.completedFuture(results)
                        .thenComposeAsync(known -> publishFifo(topic, null, entries, known), lookups);
            }
            List<Published> inOrder = new ArrayList<>();
            for (Entry entry : entries) {
                Published published = Objects.requireNonNull(results.get(deduplicationId(entry)));
                boolean duplicate = remaining.remove(deduplicationId(entry)) == null || !sequencing.isAccepted();
                if (duplicate) {
                    attemptRunner.reportDeduplicated(topic, published.id(), entry.draft());
                }
                inOrder.add(new Published(published.id(), published.sequence(), duplicate));
            }
            return CompletableFuture.completedFuture(inOrder);
        });
    }

    private static DeduplicationId deduplicationId(Entry entry) {
        return Objects.requireNonNull(entry.deduplicationId());
    }

    private CompletableFuture<Fanout> fanOut(Topic topic, @Nullable VersionCheck check, List<Entry> entries) {
        return messages.onCurrentQueue(() -> new Fanout(topic, check, entries).publish());
    }

    private static final class TopicChangedException extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    /** One attempt to publish, using this server's cached copies of the queues. */
    private final class Fanout {

        private final Topic topic;
        private final @Nullable VersionCheck check;
        private final List<Entry> entries;
        private final long now;
        private final List<Publication> publications;
        private final List<SendRequest> toQueues = new ArrayList<>();
        private final List<Publication> stored = new ArrayList<>();
        private final List<NewPush> pushes = new ArrayList<>();
        private final List<InFlightPush> firstAttempts = new ArrayList<>();
        private final List<Runnable> afterCommit = new ArrayList<>();
        /** In a FIFO topic, one candidate for each message added so far. */
        private final List<FifoSequencing.Candidate> candidates = new ArrayList<>();

        private final @Nullable FifoSequencing sequencing;
        private Reservation written = memory.reserve(0);

        /** The number of messages in {@link #toQueues}. */
        private int queued;

        /** Their results, once they are committed. */
        private List<SentMessage> sent = List.of();
        /** The memory reserved for {@link #firstAttempts}. */
        private long firstAttemptBytes;

        Fanout(Topic topic, @Nullable VersionCheck check, List<Entry> entries) {
            this.topic = topic;
            this.check = check;
            this.entries = entries;
            this.now = clocks.now(topic.account());
            long expiresAt = now + topic.definition().retention().toMillis();
            this.publications = entries.stream()
                    .map(entry -> new Publication(ids.next(), now, expiresAt, entry.draft()))
                    .toList();
            this.sequencing = topic.isFifo() ? new FifoSequencing(topic.id(), now, candidates) : null;
        }

        CompletableFuture<Fanout> publish() {
            CompletableFuture<?> committed;
            try {
                committed = commit().thenAccept(results -> {
                    if (check != null && check.hasFailed()) {
                        throw new TopicChangedException();
                    }
                    sent = results;
                });
            } catch (RuntimeException failure) {
                committed = CompletableFuture.failedFuture(failure);
            }
            return committed
                    .whenComplete((_, failure) -> {
                        if (failure == null && (sequencing == null || sequencing.isAccepted())) {
                            if (!pushes.isEmpty()) {
                                backlogs.stored(topic.id());
                            }
                            firstAttempts.forEach(dispatcher::start);
                            afterCommit.forEach(Runnable::run);
                        } else {
                            firstAttempts.forEach(dispatcher::finish);
                        }
                    })
                    .thenApply(_ -> this);
        }

        private CompletableFuture<List<SentMessage>> commit() {
            try {
                for (int i = 0; i < entries.size(); i++) {
                    add(publications.get(i), entries.get(i));
                }
            } finally {
                written.close(); // the send reserves it again
            }
            return store.add(new Add(topic.id(), stored, pushes, sequencing, check), toQueues, () -> {
                for (int i = 0; i < entries.size(); i++) {
                    attemptRunner.reportPublished(
                            topic, publications.get(i), entries.get(i).subscriptions());
                }
            });
        }

        private void add(Publication publication, Entry entry) {
            if (topic.isFifo()) {
                candidates.add(
                        new FifoSequencing.Candidate(deduplicationId(entry), publication.id(), new ArrayList<>()));
            }
            int before = pushes.size();
            for (Subscription subscription : entry.subscriptions()) {
                Push push = new Push(topic, subscription, publication);
                QueueKey queue = topic.queueOf(subscription);
                if (queue == null) {
                    addExternal(push);
                } else {
                    addToSubscribedQueue(push, attemptRunner.cachedTarget(push, queue));
                }
            }
            if (pushes.size() > before) {
                stored.add(publication);
            }
        }

        private void addExternal(Push push) {
            long bytes = InFlightPushes.memoryFor(push.publication().draft().bytes());
            if (written.bytes() + firstAttemptBytes + bytes > memory.maxPerRequest()) {
                leaveToDispatcher(push); // otherwise it could take memory that the commit needs
                return;
            }
            dispatcher
                    .reserveFirstAttempt(push, now)
                    .ifPresentOrElse(
                            attempt -> {
                                firstAttempts.add(attempt);
                                firstAttemptBytes += bytes;
                                pushes.add(new NewPush(attempt.lease(), FailureCounts.NONE));
                            },
                            () -> leaveToDispatcher(push));
        }

        private void addToSubscribedQueue(Push push, Target target) {
            if (target.queue() != null) {
                addToQueue(push, target.queue(), Result.delivered(push));
                return;
            }
            checkAtCommit(target);
            Result result = attemptRunner.failed(push, target.refusal());
            Retry retry = result.retry();
            if (retry != null) {
                pushes.add(new NewPush(push.leaseUntil(retry.dueAt()), retry.failures()));
                report(push, result);
                afterCommit.add(() -> dispatcher.wakeAt(retry.dueAt(), topic));
            } else if (result.queue() == null) {
                report(push, result);
            } else {
                addDeadLetter(push, attemptRunner.cachedDeadLetterTarget(push, result.queue()), result);
            }
        }

        private void addDeadLetter(Push push, Target target, Result result) {
            if (target.queue() == null) {
                checkAtCommit(target);
                report(push, result.dropped(target.refusal()));
            } else {
                addToQueue(push, target.queue(), result);
            }
        }

        /** A send without messages fails if its queue is outdated, so a cached copy never decides a drop. */
        private void checkAtCommit(Target target) {
            if (target.refusedBy() != null) {
                toQueues.add(new SendRequest(target.refusedBy(), List.of()));
            }
        }

        private void addToQueue(Push push, Queue queue, Result result) {
            // Copies that exceed the request's memory limit are pushed later; otherwise the publish could never
            // succeed. A FIFO topic cannot do that, because later messages would overtake them.
            if (written.bytes() + firstAttemptBytes >= memory.maxPerRequest() && !topic.isFifo()) {
                leaveToDispatcher(push);
                return;
            }
            PushSender sender = attemptRunner.pushSender(push);
            NewMessage message = sender.write(push, queue);
            if (message.body() != push.publication().draft().body()) {
                long bytes = written.bytes() + message.bytes();
                written.close();
                written = memory.tryReserve(bytes).orElseThrow(OverloadedException::new);
            }
            if (topic.isFifo()) {
                candidates.getLast().sequenceWriters().add(sequence -> sender.writeSequence(push, message, sequence));
            }
            int index = queued;
            for (SendRequest request : attemptRunner.sends(push, queue, message, result)) {
                toQueues.add(request);
                queued += request.messages().size();
            }
            afterCommit.add(() -> attemptRunner.report(push, result.after(sent.get(index))));
        }

        private void report(Push push, Result result) {
            afterCommit.add(() -> attemptRunner.report(push, result));
        }

        private void leaveToDispatcher(Push push) {
            pushes.add(new NewPush(push.leaseUntil(now), FailureCounts.NONE));
            afterCommit.add(dispatcher::wake);
        }
    }
}
