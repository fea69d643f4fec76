package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.SearchScope;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.admin.console.message.SearchScopeResolver;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.HistoryEraser.Wanted;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageScanService;
import dev.polyqueue.engine.message.search.MessageScanService.Part;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.PublicationService;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Finds an erasure's matches in queues, archives, topics and the history. */
@Component
@ConditionalOnConsole
final class MatchFinder {

    private static final Duration MAX_SCAN = Duration.ofMinutes(10);

    /** Gets each step's messages, which may be none. */
    @FunctionalInterface
    interface Sink {
        /** @param now the time on the account's clock */
        void add(Target target, List<FoundMessage> messages, long now);
    }

    private final SearchScopeResolver scopes;
    private final MessageScanService scanner;
    private final TopicService topics;
    private final PublicationService publications;

    MatchFinder(
            SearchScopeResolver scopes,
            MessageScanService scanner,
            TopicService topics,
            PublicationService publications) {
        this.scopes = scopes;
        this.scanner = scanner;
        this.topics = topics;
        this.publications = publications;
    }

    /** Finds the matches in queues and archives. Unlike a search, it also finds those that have expired. */
    void stored(ErasureJob job, Sink sink) {
        scan(job, job.scope(), sink);
    }

    /** Whether {@link #stored} finds a match's replays too, and finds it wherever it has moved. */
    boolean findsAllCopies(ErasureJob job) {
        return scopes.isOnContentOnly(job.scope());
    }

    /** Finds known messages and their replays, whatever the conditions. This reads all messages' attributes. */
    void copies(ErasureJob job, KnownMessages known, Sink sink) {
        scan(
                job,
                scopes.withoutConditions(job.scope()),
                (target, all, now) -> sink.add(
                        target,
                        all.stream()
                                .filter(found -> known.includes(target, found.message()))
                                .toList(),
                        now));
    }

    private void scan(ErasureJob job, SearchScope scope, Sink sink) {
        List<Part> parts = scopes.allTargets(scope).stream()
                .map(target -> {
                    ConsoleMessageFilter filter =
                            scopes.filter(scope, target).withOrder(SearchOrder.FIRST_SENT_FIRST, false);
                    return new Part(
                            target.queue(),
                            target.consumerGroup(),
                            filter.criteria().andExpired(),
                            (step, now) -> {
                                job.heartbeat().run();
                                sink.add(
                                        target,
                                        step.stream()
                                                .filter(found -> filter.exact().test(found.message()))
                                                .toList(),
                                        now);
                                return true;
                            });
                })
                .toList();
        scanner.scanAll(parts, Deadline.after(MAX_SCAN));
    }

    /** Finds the IDs of published messages that wait for a push, unless the job is about one queue. */
    void published(ErasureJob job, BiConsumer<Topic, List<Long>> sink) {
        Set<Long> withPushes = job.scope().isOneQueue() ? Set.of() : publications.topics();
        if (withPushes.isEmpty()) {
            return;
        }
        topics.stream(job.scope().accounts().names(), "", Integer.MAX_VALUE)
                .filter(topic -> withPushes.contains(topic.id()))
                .forEach(topic -> published(job, topic, sink));
    }

    private void published(ErasureJob job, Topic topic, BiConsumer<Topic, List<Long>> sink) {
        Predicate<Message> matches =
                scopes.filterOutsideQueues(job.scope(), topic.key().provider());
        Deadline deadline = Deadline.after(MAX_SCAN);
        for (List<Publication> page = publications.after(topic, 0);
                !page.isEmpty();
                page = publications.after(topic, page.getLast().id())) {
            job.heartbeat().run();
            MessageScanService.checkInTime(deadline);
            sink.accept(
                    topic,
                    page.stream()
                            .filter(each -> !each.draft().confirmation() && matches.test(asMessage(each)))
                            .map(Publication::id)
                            .toList());
        }
    }

    private static Message asMessage(Publication published) {
        Publication.Draft draft = published.draft();
        return new Message(
                published.id(),
                draft.body(),
                draft.attributes(),
                published.publishedAt(),
                0,
                null,
                null,
                0,
                null,
                Attempts.NONE);
    }

    /** The known messages in the history, and those that match and are no longer stored. */
    Wanted remembered(ErasureJob job, KnownMessages known) {
        SearchScope scope = job.scope();
        Map<Provider, Predicate<Message>> filters = new EnumMap<>(Provider.class);
        return new Wanted(
                scope.accounts().names(),
                known.ids(),
                (source, message) -> isIn(scope, source)
                        && filters.computeIfAbsent(
                                        source.provider(), provider -> scopes.filterOutsideQueues(scope, provider))
                                .test(message));
    }

    private static boolean isIn(SearchScope scope, EventSource source) {
        return !scope.isOneQueue()
                || (source instanceof InQueue in
                        && in.consumerGroups().stream().anyMatch(group -> scope.includes(in.queue(), group)));
    }
}
