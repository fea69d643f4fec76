package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Queries the message events that this server has recorded. */
@Component
@ConditionalOnTestTools
public final class MessageHistory {

    private final History history;
    private final SourceNameResolver names;

    MessageHistory(History history, SourceNameResolver names) {
        this.history = history;
        this.names = names;
    }

    /**
     * Returns the story of one copy of a message, oldest event first. It follows the copy through dead-letter queues
     * and redrives, and leaves out other consumer groups' copies. If a topic delivered the message without an envelope
     * or dead-lettered it, the story begins with its publication. Only the first event with a body includes it.
     *
     * @param group the consumer group or dead-letter group that it is or was in
     */
    public List<EventView> of(Queue queue, ConsumerGroup group, long messageId) {
        List<MessageEvent> all = history.read(Set.of(queue.account()), _ -> 0);
        MessageLinks links = new MessageLinks(all, names);
        List<MessageEvent> events = linked(all, links, messageId)
                .filter(event -> !(event.source() instanceof InQueue in)
                        || in.consumerGroups().isEmpty()
                        || in.consumerGroups().stream()
                                .anyMatch(each -> owner(each).equals(owner(group))))
                .toList();
        Set<Long> arrivals = events.stream() // these only repeat the deadLettered event before them
                .filter(event -> event.type() == EventType.DEAD_LETTERED)
                .map(event -> event.number() + 1)
                .collect(Collectors.toSet());
        MessageEvent abandoned = links.abandonedPush(messageId);
        Stream<MessageEvent> inTopic = abandoned != null
                ? attempts(abandoned, all)
                : events.stream().limit(1).flatMap(first -> publication(first, all).stream());
        return withOneBody(Stream.concat(inTopic, events.stream())
                .filter(event -> !arrivals.contains(event.number()))
                .toList());
    }

    /** Returns what a message contained, unless it was sent before the server started or has been forgotten. */
    public Optional<TracedMessage> content(Queue queue, long messageId) {
        return history.read(Set.of(queue.account()), _ -> 0).stream()
                .filter(event -> event.type() != EventType.DEDUPLICATED
                        && event.message().id() == messageId)
                .map(event -> event.asDelivered().message())
                .filter(message -> message.body() != null)
                .findFirst();
    }

    /** A message can have thousands of events, and a copy of its body in each would exhaust the heap. */
    private List<EventView> withOneBody(List<MessageEvent> events) {
        List<EventView> views = new ArrayList<>();
        boolean hasBody = false;
        for (MessageEvent event : events) {
            EventView view = EventView.of(event, names, !hasBody);
            views.add(view);
            hasBody = hasBody || view.body() != null;
        }
        return views;
    }

    private static Stream<MessageEvent> linked(List<MessageEvent> all, MessageLinks links, long messageId) {
        long firstId = links.firstId(messageId);
        return all.stream().filter(event -> links.firstId(event.message().id()) == firstId);
    }

    private static String owner(ConsumerGroup group) {
        return Objects.requireNonNullElse(group.deadLettersOf(), group.name());
    }

    /** The publication behind an abandoned push, and that subscription's attempts. */
    private static Stream<MessageEvent> attempts(MessageEvent abandoned, List<MessageEvent> all) {
        return all.stream()
                .filter(event -> event.message().id() == abandoned.message().id())
                .filter(event -> event.type() == EventType.PUBLISHED
                        || event.source().identity().equals(abandoned.source().identity()));
    }

    /**
     * Finds the publication behind a message without an envelope. Nothing stored links the two, so it is the one with
     * the same body that was published before the message arrived, and pushed to its queue afterwards.
     */
    private static Optional<MessageEvent> publication(MessageEvent arrival, List<MessageEvent> all) {
        byte[] body = arrival.message().body();
        if (arrival.type() != EventType.SENT || body == null || !(arrival.source() instanceof InQueue destination)) {
            return Optional.empty();
        }
        Set<Long> pushed = all.stream()
                .filter(event -> event.type() == EventType.PUSHED
                        && event.number() > arrival.number()
                        && event.source() instanceof InTopic in
                        && destination
                                .queue()
                                .key()
                                .equals(in.topic().queueOf(in.subscriptions().getFirst()))
                        && Arrays.equals(body, event.message().body()))
                .map(event -> event.message().id())
                .collect(Collectors.toSet());
        return all.stream()
                .filter(event -> event.type() == EventType.PUBLISHED
                        && event.number() < arrival.number()
                        && pushed.contains(event.message().id()))
                .findFirst();
    }

    /** Returns a subscription's latest push and skip events, oldest first, without the messages' content. */
    public List<EventView> latest(Topic topic, Subscription subscription, int limit) {
        Predicate<Subscription> isIt = each -> each.id() == subscription.id();
        List<MessageEvent> events = history.read(Set.of(topic.account()), _ -> 0).stream()
                .filter(event -> event.type() != EventType.PUBLISHED
                        && event.source() instanceof InTopic in
                        && in.topic().id() == topic.id()
                        && in.subscriptions().stream().anyMatch(isIt))
                .toList();
        return events.stream()
                .skip(Math.max(0, events.size() - limit))
                .map(event -> EventView.of(event.narrowedTo(isIt), names, false))
                .toList();
    }

    /** The latest number assigned to an event or request; 0 if there was none. */
    public long lastNumber() {
        return history.lastNumber();
    }

    /**
     * An event whose view is built on demand, because building it decodes the body.
     *
     * @param number its position among all events and requests
     * @param isPartialSkip whether it is about subscriptions that skipped a message that another one selected
     * @param skip given a consumer group's key, returns a {@code skipped} event if this is a send that it skipped
     */
    public record NumberedEvent(
            long number, boolean isPartialSkip, Supplier<EventView> view, Function<String, Optional<EventView>> skip) {}

    /**
     * Returns the latest events after the given number, oldest first, ignoring resets.
     *
     * @param accounts null for all accounts
     */
    public List<NumberedEvent> after(long number, @Nullable Set<String> accounts, int limit) {
        return history.latest(number, accounts, limit).stream()
                .map(event -> new NumberedEvent(
                        event.number(),
                        isPartialSkip(event),
                        () -> EventView.of(event, names),
                        key -> skip(event, key)))
                .toList();
    }

    private Optional<EventView> skip(MessageEvent event, String groupKey) {
        return event.type() == EventType.SENT || event.type() == EventType.DROPPED
                ? names.skip(event, group -> group.name().equals(groupKey)).map(skip -> EventView.of(skip, names))
                : Optional.empty();
    }

    private static boolean isPartialSkip(MessageEvent event) {
        return event.isNotSelected()
                && event.source() instanceof InTopic in
                && in.subscriptions().size() < in.topic().subscriptions().size();
    }

    /**
     * Whether any event after the given number was dropped for lack of memory.
     *
     * @param accounts null for all accounts
     */
    public boolean isIncomplete(long number, @Nullable Set<String> accounts) {
        return accounts == null
                ? history.isIncomplete(number)
                : accounts.stream().anyMatch(account -> history.isIncomplete(account, number));
    }

    /** @param awaiting the readable names of the subscriptions that selected the message, and have no event yet */
    public record Story(List<EventView> events, List<String> awaiting) {}

    /**
     * Returns a message's latest events, oldest first, including those under the IDs that it had before or got later.
     * Only the first event with a body includes it.
     *
     * @param messageId the ID as its API shows it
     */
    public Story of(String account, String messageId, int limit) {
        List<MessageEvent> all = history.read(Set.of(account), _ -> 0);
        List<MessageEvent> events = all.stream()
                .filter(event -> messageId.equals(names.messageId(event)))
                .limit(1)
                .flatMap(event -> linked(
                        all, new MessageLinks(all, names), event.message().id()))
                .toList();
        List<String> awaiting = MessageCopy.of(events).stream()
                .filter(copy -> copy.last().type() == EventType.PUBLISHED)
                .flatMap(copy -> copy.source() instanceof InTopic in
                        ? in.subscriptions().stream().map(each -> names.name(in, each))
                        : Stream.empty())
                .limit(limit)
                .toList();
        return new Story(withOneBody(events.subList(Math.max(0, events.size() - limit), events.size())), awaiting);
    }
}
