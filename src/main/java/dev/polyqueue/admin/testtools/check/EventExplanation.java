package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the failure message of an event check: what was expected, what came close, and what became of the messages.
 * Also builds the warning of a check that has passed, and finds the skips that it relied on.
 */
final class EventExplanation {

    private static final int MAX_NEAR_MISSES = 3;

    /** How many of the latest events are examined. */
    private static final int MAX_EVENTS = 10_000;

    private final EventFilter filter;
    private final ExpectedCount expected;
    private final MessageDescriber describer;

    /** The queues that the filter selects. */
    private final Set<QueueKey> queues;

    /** @param sources the sources that the filter currently selects */
    EventExplanation(
            EventFilter filter, List<EventSource> sources, ExpectedCount expected, MessageDescriber describer) {
        this.filter = filter;
        this.queues = sources.stream()
                .flatMap(source ->
                        source instanceof InQueue in ? Stream.of(in.queue().key()) : Stream.empty())
                .collect(Collectors.toSet());
        this.expected = expected;
        this.describer = describer;
    }

    /**
     * @param found the events that the filter selects
     * @param all all events of the checked accounts
     */
    String of(List<MessageEvent> found, List<MessageEvent> all) {
        List<MessageEvent> latestFirst = latestFirst(all);
        StringBuilder text = new StringBuilder(expected.notMet(filter.noun(), filter.criteria(), found.size()));
        List<MessageEvent> shown;
        if (found.size() > expected.count()) {
            shown = found.stream().limit(MessageDescriber.MAX_LINES).toList();
            text.append(shown.size() < found.size() ? ", starting with:" : ":");
            shown.forEach(event -> text.append("\n- ").append(describer.event(event)));
        } else {
            shown = nearMisses(latestFirst);
            text.append(shown.isEmpty() ? "." : ". Closest matches:");
            shown.forEach(event -> text.append(describer.nearMiss(event, filter.differences(event))));
        }
        String states = describer.states(relevantCopies(latestFirst, shown, found.size() < expected.count()));
        if (!states.isEmpty()) {
            text.append("\nWhat happened to the messages:").append(states);
        } else if (all.isEmpty()) {
            text.append(" There has been no message activity.");
        }
        return text.toString();
    }

    /**
     * Warns that a check for none may have passed because of a mistake: a message only just missed the filter of a
     * checked consumer group or subscription. That is no failure, because the cloud would skip the message too.
     */
    Optional<String> warning(List<MessageEvent> all) {
        Stream<MessageEvent> skips = latestFirst(all).stream()
                .filter(event -> !UnmatchedMessageFinder.isUnmatched(event)) // those have their own warning
                .flatMap(event -> directSkip(event).stream())
                .filter(filter::selectsMessage);
        return describer
                .nearFilterMisses(skips)
                .findFirst()
                .map(skip -> "The check that " + expected.claim(filter.noun(), filter.criteria())
                        + " passed, but there is a near miss. " + describer.skip(skip));
    }

    /** The unmatched messages that the check would have counted on arrival, except near misses, which stay suspect. */
    List<MessageEvent> keptOutByFilters(List<MessageEvent> all) {
        List<MessageEvent> keptOut = all.stream()
                .filter(event -> UnmatchedMessageFinder.isUnmatched(event) && filter.selectsMessage(event))
                .filter(event -> event.source() instanceof InQueue in
                        ? groupSkip(event, in).isPresent() || countsDeletionsIn(in)
                        : concerns(event.source()))
                .collect(Collectors.toCollection(ArrayList::new));
        keptOut.removeAll(describer.nearFilterMisses(keptOut.stream()).toList());
        return keptOut;
    }

    /** A message that a trigger's filter drops is still sent and received, so only its deletion is missing. */
    private boolean countsDeletionsIn(InQueue source) {
        return filter.selectsOnly(EventType.DELETED) && filter.selectsSource(source);
    }

    private static List<MessageEvent> latestFirst(List<MessageEvent> all) {
        return List.copyOf(
                all.subList(Math.max(0, all.size() - MAX_EVENTS), all.size()).reversed());
    }

    /** Finds events with the right type and source but the wrong message, one for each distinct set of differences. */
    private List<MessageEvent> nearMisses(List<MessageEvent> events) {
        Set<List<String>> seen = new HashSet<>();
        return events.stream()
                .filter(event -> filter.selectsType(event) && filter.selectsSource(event.source()))
                .map(event -> Map.entry(event, filter.differences(event)))
                .filter(miss -> !miss.getValue().isEmpty() && seen.add(miss.getValue()))
                .sorted(Comparator.comparingInt(miss -> filter.missesOnlyInForm(miss.getKey())
                        ? 0
                        : miss.getValue().size()))
                .limit(MAX_NEAR_MISSES)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Picks the messages whose state adds something to the events already shown, the likeliest cause of the failure
     * first.
     */
    private List<MessageCopy> relevantCopies(List<MessageEvent> events, List<MessageEvent> shown, boolean tooFew) {
        Stream<MessageEvent> neverStored =
                Stream.concat(skipped(events), events.stream().filter(event -> event.type() == EventType.DEDUPLICATED));
        return Stream.concat(
                        tooFew ? neverStored.map(EventExplanation::copyOf) : Stream.empty(),
                        MessageCopy.of(events).stream())
                .filter(copy -> copy.last().type() != EventType.SENT
                        || shown.stream()
                                .noneMatch(
                                        event -> event.number() == copy.last().number()))
                .map(copy -> Map.entry(copy, rank(copy)))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Finds the messages that were skipped by the checked consumer groups or subscriptions, or by subscriptions that
     * feed the checked queues. If there are none, it returns all skipped messages, because the checked queue may be
     * further on, behind a consumer that never got its input.
     */
    private Stream<MessageEvent> skipped(List<MessageEvent> events) {
        List<MessageEvent> direct =
                events.stream().flatMap(event -> directSkip(event).stream()).toList();
        return direct.isEmpty() ? events.stream().flatMap(event -> anySkip(event).stream()) : direct.stream();
    }

    private Optional<MessageEvent> anySkip(MessageEvent event) {
        return event.type() == EventType.SENT
                ? filter.skip(event, ConsumerGroup::enabled)
                : Optional.of(event).filter(MessageEvent::isNotSelected);
    }

    private Optional<MessageEvent> directSkip(MessageEvent event) {
        if (event.source() instanceof InQueue in && event.type() == EventType.SENT && !filter.selectsSource(in)) {
            return groupSkip(event, in);
        }
        if (event.source() instanceof InTopic in && event.isNotSelected()) {
            MessageEvent narrowed = filter.sources().isAboutQueues()
                    ? event.narrowedTo(each -> feedsQueue(in.topic(), each))
                    : filter.narrow(event);
            return Optional.of(narrowed)
                    .filter(skip -> !((InTopic) skip.source()).subscriptions().isEmpty() && concerns(skip.source()));
        }
        return Optional.empty();
    }

    private Optional<MessageEvent> groupSkip(MessageEvent event, InQueue in) {
        return filter.skip(event, group -> filter.selectsSource(new InQueue(in.queue(), group)));
    }

    private static MessageCopy copyOf(MessageEvent skipped) {
        return MessageCopy.first(skipped.source(), skipped);
    }

    private boolean feedsQueue(Topic topic, Subscription subscription) {
        return queues.contains(topic.queueOf(subscription));
    }

    /** Whether the check covers the source, or a queue that the source feeds. */
    private boolean concerns(EventSource source) {
        return filter.selectsSource(source)
                || source instanceof InTopic in
                        && filter.sources().isAboutQueues()
                        && in.subscriptions().stream().anyMatch(each -> feedsQueue(in.topic(), each));
    }

    private int rank(MessageCopy copy) {
        // In a queue check, the message's state in the queue says more than the push that put it there.
        boolean isCause = switch (copy.last().type()) {
            case PUSHED -> filter.selectsSource(copy.source());
            case DROPPED -> queues.contains(((InQueue) copy.source()).queue().key());
            default -> concerns(copy.source());
        };
        if (isCause && filter.selectsMessage(copy.last())) {
            return 0;
        }
        return switch (copy.last().type()) {
            case SKIPPED, DEDUPLICATED -> 2;
            case SENT, PUBLISHED -> 3;
            case PUSHED -> 4;
            case DELETED -> copy.receives() > 1 || copy.late() != null ? 1 : 4;
            default -> 1;
        };
    }
}
