package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.fault.DuplicateStore;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.PollHistory;
import dev.polyqueue.api.aws.lambda.poll.PollerSupervisor;
import dev.polyqueue.api.aws.sns.function.FunctionDelivery;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.topic.WaitingPushes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Defines the work that an application still has to do, which exact checks wait for and object to. A message is
 * unfinished if it is in a consumer group that {@linkplain #hasConsumer has a consumer}, be it visible, delayed or in
 * flight, or if it awaits a push or its retry. Like a queue without a consumer, a function without an endpoint has no
 * work.
 */
@Component
@ConditionalOnTestTools
public final class UnfinishedWork {

    private static final int MAX_TOPICS = 10_000;

    private final QueueService queues;
    private final TopicService topics;
    private final MessageService messages;
    private final PollHistory polls;
    private final PollerSupervisor triggers;
    private final FunctionDelivery functions;
    private final DuplicateStore duplicates;
    private final History history;
    private final DatabaseBulkhead database;

    UnfinishedWork(
            QueueService queues,
            TopicService topics,
            MessageService messages,
            PollHistory polls,
            PollerSupervisor triggers,
            FunctionDelivery functions,
            DuplicateStore duplicates,
            History history,
            DatabaseBulkhead database) {
        this.queues = queues;
        this.topics = topics;
        this.messages = messages;
        this.polls = polls;
        this.triggers = triggers;
        this.functions = functions;
        this.duplicates = duplicates;
        this.history = history;
        this.database = database;
    }

    /** Whether the consumer group has a consumer, or a client has polled it before a reset. */
    public boolean hasHadConsumer(InQueue group) {
        return polls.hasEverBeenPolledByClient(group) || hasConsumer(group);
    }

    /** Whether the consumer group has been polled since the last reset, or has an enabled trigger. */
    private boolean hasConsumer(InQueue group) {
        return polls.hasBeenPolled(group)
                || triggers.active(group.account()).stream()
                        .anyMatch(active ->
                                active.mapping().queue().equals(group.queue().key()));
    }

    /**
     * Counts the unfinished messages in the database, and the duplicates that faults have made.
     *
     * @param wait see {@link DatabaseBulkhead#query}
     */
    long count(Set<String> accounts, Deadline wait) {
        // One query at a time, so that an account with many queues does not crowd out the others.
        return database.query(wait, () -> sources(accounts)).stream()
                .mapToLong(source -> count(source, wait))
                .sum();
    }

    /** Lists the unfinished messages that this server's history knows. May block. */
    public List<MessageCopy> list(Set<String> accounts) {
        Set<Object> awaited = sources(accounts).stream()
                .filter(source -> !(source instanceof InQueue group) || hasConsumer(group))
                .flatMap(source -> source.split().stream())
                .map(EventSource::identity)
                .collect(Collectors.toSet());
        return MessageCopy.of(history.sinceReset(accounts)).stream()
                .filter(copy ->
                        copy.isPending() && awaited.contains(copy.source().identity()))
                .toList();
    }

    /**
     * Lists the consumer groups with a fault's duplicate that the history will know only once it is received. May
     * block.
     */
    public List<InQueue> withWaitingDuplicates(Set<String> accounts) {
        return groups(accounts)
                .filter(group -> duplicates.isAnyWaiting(
                        group.consumerGroups().getFirst().id()))
                .toList();
    }

    private Stream<InQueue> groups(Set<String> accounts) {
        return accounts.stream()
                .flatMap(account -> queues.outlines(account).stream())
                .flatMap(queue -> queue.allConsumerGroups().stream().map(group -> new InQueue(queue, group)));
    }

    /** Each consumer group, and each topic with the subscriptions that get messages. */
    private List<EventSource> sources(Set<String> accounts) {
        return Stream.<EventSource>concat(
                        groups(accounts),
                        topics.search(accounts, "", MAX_TOPICS).stream().map(this::receiving))
                .toList();
    }

    /** What awaits a push to an unconfirmed subscription is a confirmation, not a message. */
    private InTopic receiving(Topic topic) {
        return new InTopic(
                topic,
                topic.subscriptions().stream()
                        .filter(each -> topic.key().provider() != Provider.AWS
                                || SubscriptionAttributes.of(each).status() == SubscriptionStatus.CONFIRMED
                                        && !functions.awaitsEndpoint(topic, each))
                        .toList());
    }

    private long count(EventSource source, Deadline wait) {
        return source instanceof InQueue group
                ? countMessages(group, wait)
                : database.count(wait, () -> countPushes((InTopic) source));
    }

    private long countMessages(InQueue source, Deadline wait) {
        Queue queue = source.queue();
        ConsumerGroup group = source.consumerGroups().getFirst();
        if (!hasConsumer(source)) {
            // Its consumer may use another server.
            return database.count(wait, () -> messages.countInFlight(queue, group));
        }
        // The count would wait for this too, but on one of the read pool's threads.
        database.await(wait, () -> messages.moveDueDeadLetters(queue));
        MessageCounts counts = database.count(wait, () -> messages.counts(queue, group));
        return counts.visible() + counts.delayed() + counts.inFlight() + duplicates.countDeletedByDuplicate(group.id());
    }

    private long countPushes(InTopic source) {
        return topics.waiting(source.topic()).stream()
                .filter(pushes ->
                        source.subscriptions().stream().anyMatch(each -> each.id() == pushes.subscriptionId()))
                .mapToLong(WaitingPushes::messages)
                .sum();
    }
}
