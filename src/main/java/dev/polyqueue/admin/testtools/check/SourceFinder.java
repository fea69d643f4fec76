package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.account.AccountProvisioner;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.spelling.Spelling;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the queues and topics that a check names, or explains why there are none. Calls block on the database. */
@Component
@ConditionalOnTestTools
final class SourceFinder {

    static final int MAX_TOPICS = 10_000;

    /** A dead-letter suffix, a qualifier, or a character that JSON escapes. */
    private static final Pattern END_OF_PLAIN_NAME = Pattern.compile("-dlq|[@\"\\\\\\p{Cntrl}]");

    private final QueueService queues;
    private final TopicService topics;
    private final MessageService messages;
    private final SourceNameResolver names;
    private final AccountProvisioner provisioner;
    private final DatabaseBulkhead database;
    private final Set<String> defaultAccounts;

    SourceFinder(
            QueueService queues,
            TopicService topics,
            MessageService messages,
            SourceNameResolver names,
            AccountProvisioner provisioner,
            DatabaseBulkhead database,
            ApiRegistry apis) {
        this.queues = queues;
        this.topics = topics;
        this.messages = messages;
        this.names = names;
        this.provisioner = provisioner;
        this.database = database;
        this.defaultAccounts = TestAccounts.defaultsOf(apis.all()).names();
    }

    /**
     * Finds the sources that a filter currently selects, one for each consumer group or subscription. Queues with the
     * same name in different APIs are all selected. Fails with {@link InvalidRequestException} if the name is ambiguous
     * within one API.
     */
    List<EventSource> find(Set<String> accounts, SourceFilter filter) {
        return lookUp(accounts, filter).sources();
    }

    /** The queues or topics that have a filter's name, in any API; empty if it names none. */
    List<EventSource> named(Set<String> accounts, SourceFilter filter) {
        return filter.name() == null ? List.of() : selected(existing(accounts, filter), filter.whole());
    }

    /** The results of {@link #resolve} and {@link #find}. */
    record Lookup(SourceFilter resolved, List<EventSource> sources) {}

    /** Reads the queues or topics once for both results. */
    Lookup lookUp(Set<String> accounts, SourceFilter filter) {
        List<EventSource> all = existing(accounts, filter);
        SourceFilter resolved = resolve(accounts, all, filter);
        List<EventSource> found = selected(all, resolved);
        checkOneGroup(found, resolved);
        checkUnique(found, filter.name());
        return new Lookup(resolved, found);
    }

    /**
     * Lets the filter's names stand for a template's logical IDs, and its queue name for a consumer group, unless
     * something has those names.
     */
    SourceFilter resolve(Set<String> accounts, SourceFilter filter) {
        return filter.selectsAll() ? filter : resolve(accounts, existing(accounts, filter), filter);
    }

    private SourceFilter resolve(Set<String> accounts, List<EventSource> all, SourceFilter given) {
        SourceFilter filter = given.selectsAll() || !selected(all, given).isEmpty()
                ? given
                : given.withPhysicalNames(logicalIds(accounts));
        String name = filter.queue();
        return name == null || all.stream().anyMatch(source -> names.isNamed(source, name))
                ? filter
                : filter.acceptingGroupName();
    }

    /**
     * Translates a filter into the plain names by which requests and faults are matched, such as {@code orders-dlq} and
     * {@code billing} for {@code billing-dlq}. If it selects nothing, only logical IDs are translated.
     *
     * @throws InvalidRequestException if the plain names would select other queues or topics too
     */
    SourceFilter withPlainNames(Set<String> accounts, SourceFilter filter) {
        if (filter.selectsAll()) {
            return filter;
        }
        List<EventSource> all = existing(accounts, filter);
        SourceFilter resolved = resolve(accounts, all, filter);
        List<EventSource> found = selected(all, resolved);
        if (found.isEmpty()) {
            return filter.withPhysicalNames(logicalIds(accounts));
        }
        checkOneGroup(found, resolved);
        EventSource first = found.getFirst();
        String name = filter.name() == null ? null : names.name(first);
        String group = filter.consumerGroup() != null || resolved.acceptsGroupName()
                ? names.consumerGroups(first).stream().findFirst().orElse(filter.consumerGroup())
                : null;
        SourceFilter plain = filter.isAboutTopics()
                ? new SourceFilter(null, null, name, null, null)
                : SourceFilter.ofQueue(name, group, null);
        if (!selected(all, plain).equals(found)) {
            throw new InvalidRequestException(
                    name == null
                            ? "More than one queue has consumer groups. Also specify the queue that "
                                    + filter.consumerGroup() + " belongs to"
                            : "Requests and faults identify a queue or topic only by its plain name, " + name
                                    + ", so they cannot distinguish " + filter.name() + " from others with that name");
        }
        return plain;
    }

    /**
     * Like {@link #find}, but fails with {@link CheckFailedException} if the filter names something that does not
     * exist.
     *
     * @param status the HTTP status of that failure
     */
    List<EventSource> require(Set<String> accounts, SourceFilter filter, int status) {
        List<EventSource> found = find(accounts, filter);
        if (found.isEmpty() && !filter.selectsAll() && !filter.isAboutPhone()) {
            throw unknown(accounts, filter, status);
        }
        return found;
    }

    /** Like {@link #require}, for the queue that is to trigger a function. */
    QueueKey requireSqsQueue(Set<String> accounts, String name, @Nullable String region) {
        return require(accounts, SourceFilter.ofQueue(name, null, region), 409).stream()
                .map(source -> ((InQueue) source).queue().key())
                .filter(queue -> queue.provider() == Provider.AWS)
                .findFirst()
                .orElseThrow(() ->
                        new InvalidRequestException(name + " is not an SQS queue, so it cannot trigger a function"));
    }

    /**
     * Moves the queues' due dead letters, so that the history has them even if the engine's timer has not run yet.
     * Waits for the writer, so it must not be called in the bulkhead.
     *
     * @param wait see {@link DatabaseBulkhead#query}
     */
    void moveDueDeadLetters(List<? extends EventSource> sources, Deadline wait) {
        sources.stream()
                .flatMap(source -> source instanceof InQueue in ? Stream.of(in.queue()) : Stream.empty())
                .distinct()
                .forEach(queue -> database.await(wait, () -> messages.moveDueDeadLetters(queue)));
    }

    /** Whether the source dead-letters messages that are received too often. */
    boolean hasDeadLetterQueue(EventSource source) {
        if (!(source instanceof InQueue in) || in.isDeadLetterGroup()) {
            return false;
        }
        Queue queue = in.queue();
        Optional<QueueKey> other = deadLetterQueueOf(queue);
        return other.isPresent()
                ? queues.find(other.get()).isPresent()
                : in.consumerGroups().stream().anyMatch(consumerGroup -> queue.maxReceiveCount(consumerGroup) > 0);
    }

    static Optional<QueueKey> deadLetterQueueOf(Queue queue) {
        Redrive redrive = queue.settings().redrive();
        return Optional.ofNullable(redrive).map(Redrive::deadLetterQueue).map(queue.key()::sibling);
    }

    List<Queue> queues(Set<String> accounts) {
        return accounts.stream().map(queues::outlines).flatMap(List::stream).toList();
    }

    List<Topic> topics(Set<String> accounts) {
        return topics.search(accounts, "", MAX_TOPICS);
    }

    LogicalIds logicalIds(Set<String> accounts) {
        return new LogicalIds(provisioner.templateResources(accounts));
    }

    private List<EventSource> existing(Set<String> accounts, SourceFilter filter) {
        return filter.isAboutTopics() ? ofTopics(topics(accounts)) : ofQueues(queues(accounts));
    }

    private static List<EventSource> ofQueues(List<Queue> queues) {
        return queues.stream()
                .<EventSource>flatMap(queue -> new InQueue(queue, queue.allConsumerGroups()).split().stream())
                .toList();
    }

    private static List<EventSource> ofTopics(List<Topic> topics) {
        return topics.stream()
                .<EventSource>flatMap(topic -> new InTopic(topic, topic.subscriptions()).split().stream())
                .toList();
    }

    private List<EventSource> selected(List<EventSource> sources, SourceFilter filter) {
        return sources.stream().filter(source -> filter.selects(source, names)).toList();
    }

    private void checkOneGroup(List<EventSource> found, SourceFilter filter) {
        String name = filter.queue();
        boolean namesGroups = name != null && found.stream().noneMatch(source -> names.isNamed(source, name));
        if (namesGroups && found.size() > 1) {
            throw new InvalidRequestException("There are " + found.size() + " consumer groups named " + name
                    + ". Choose one: "
                    + found.stream()
                            .map(source -> "queue " + names.name(source) + " with consumer group "
                                    + String.join("", names.consumerGroups(source)))
                            .sorted()
                            .collect(Collectors.joining(" or ")));
        }
    }

    private void checkUnique(List<EventSource> found, @Nullable String name) {
        Map<Object, EventSource> distinct = new LinkedHashMap<>();
        found.forEach(source -> distinct.putIfAbsent(
                source instanceof InQueue in
                        ? in.queue().key()
                        : ((InTopic) source).topic().key(),
                source));
        Collection<EventSource> named = distinct.values();
        if (name != null && named.stream().map(EventSource::provider).distinct().count() < named.size()) {
            throw new InvalidRequestException(
                    "There are " + named.size() + (found.getFirst() instanceof InQueue ? " queues" : " topics")
                            + " named " + name + ". Choose one: "
                            + named.stream()
                                    .map(source -> unambiguousName(source, named))
                                    .sorted()
                                    .collect(Collectors.joining(" or ")));
        }
    }

    private String unambiguousName(EventSource source, Collection<EventSource> candidates) {
        return names.qualifiers(source).stream()
                .map(qualifier -> names.name(source) + "@" + qualifier)
                .filter(name -> candidates.stream()
                        .noneMatch(candidate -> candidate != source && names.isNamed(candidate, name)))
                .findFirst()
                .orElseGet(() -> source instanceof InQueue in ? names.uniqueName(in) : names.name(source));
    }

    private CheckFailedException unknown(Set<String> accounts, SourceFilter filter, int status) {
        if (!filter.isAboutQueues() && !filter.isAboutTopics()) {
            String text =
                    "There is no queue in " + FailureTexts.accounts(accounts) + " and region " + filter.region() + ".";
            return new CheckFailedException(status, "UnknownQueue", text, accounts);
        }
        List<EventSource> all = existing(accounts, filter);
        List<EventSource> parents = selected(all, resolve(accounts, all, filter).whole());
        String name = filter.name();
        boolean isTopic = filter.isAboutTopics();
        if (name != null && parents.isEmpty()) {
            String kind = isTopic ? "topic" : "queue";
            String where =
                    FailureTexts.accounts(accounts) + (filter.region() == null ? "" : " and region " + filter.region());
            List<String> known = selected(all, new SourceFilter(null, null, null, null, filter.region())).stream()
                    .map(names::name)
                    .toList();
            List<String> groups = all.stream()
                    .flatMap(source -> names.groupNames(source).stream())
                    .toList();
            boolean meansGroup = Spelling.correction(name, known.stream()).isEmpty()
                    && Spelling.correction(name, groups.stream()).isPresent();
            List<String> ids = logicalIds(accounts).all(isTopic ? Kind.TOPIC : Kind.QUEUE);
            boolean meansId = Spelling.correction(name, known.stream()).isEmpty()
                    && !ids.contains(name)
                    && Spelling.correction(name, ids.stream()).isPresent();
            String text = missing(kind, name, where, meansGroup ? groups : meansId ? ids : known)
                    + (isTopic ? "" : topicHint(accounts, name))
                    + elsewhere(accounts, filter.whole(), name);
            return new CheckFailedException(status, isTopic ? "UnknownTopic" : "UnknownQueue", text, accounts);
        }
        List<String> known = parents.stream()
                .flatMap(source -> (source instanceof InTopic in
                                ? names.subscriptions(in)
                                : names.consumerGroups(source))
                        .stream())
                .toList();
        String text = missing(
                isTopic ? "subscription" : "consumer group",
                String.valueOf(isTopic ? filter.subscription() : filter.consumerGroup()),
                name == null ? FailureTexts.accounts(accounts) : (isTopic ? "topic " : "queue ") + name,
                known);
        return new CheckFailedException(
                status, isTopic ? "UnknownSubscription" : "UnknownConsumerGroup", text, accounts);
    }

    private String topicHint(Set<String> accounts, String name) {
        boolean isTopic = topics.search(accounts, name, MAX_TOPICS).stream()
                .anyMatch(topic -> topic.key().name().equals(name));
        return isTopic ? " A topic has that name, but this call is for a queue." : "";
    }

    private static String missing(String kind, String name, String where, List<String> known) {
        return "There is no " + kind + " named " + name + " in " + where
                + (known.isEmpty() ? ", which has no " + kind + "s." : ". " + FailureTexts.suggestion(name, known));
    }

    /**
     * Names another account in which the name exists. Prefers a default account, where misconfigured applications end
     * up.
     */
    private String elsewhere(Set<String> accounts, SourceFilter filter, String name) {
        List<EventSource> all =
                filter.isAboutTopics() ? ofTopics(topics.search(null, name, MAX_TOPICS)) : ofQueues(candidates(name));
        List<String> others = selected(all, filter).stream()
                .map(EventSource::account)
                .filter(account -> !accounts.contains(account))
                .distinct()
                .sorted(Comparator.comparing(account -> !defaultAccounts.contains(account)))
                .toList();
        if (others.isEmpty()) {
            return "";
        }
        String first = others.getFirst();
        return " That name exists in " + (defaultAccounts.contains(first) ? "the default account " : "account ") + first
                + (others.size() == 1 ? "." : " and in " + FailureTexts.count(others.size() - 1, "other") + ".");
    }

    /** Reading all queues could outlast the check on a busy machine. In OCI, the display name is an attribute. */
    private List<Queue> candidates(String name) {
        return queues.search(name, END_OF_PLAIN_NAME.split(name, 2)[0]);
    }
}
