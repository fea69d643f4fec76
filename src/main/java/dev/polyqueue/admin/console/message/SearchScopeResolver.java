package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.SearchScope.Place;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Works out where and for what a search of several queues looks, so that an erasure looks there too. */
@Component
@ConditionalOnConsole
public final class SearchScopeResolver {

    private final QueueCatalog catalog;
    private final MessageSearchService messages;
    private final ArchiveService archives;
    private final ArchivePolicy policy;
    private final ApiRegistry apis;
    private final DeadLetterCauseFinder causes;

    SearchScopeResolver(
            QueueCatalog catalog,
            MessageSearchService messages,
            ArchiveService archives,
            ArchivePolicy policy,
            ApiRegistry apis,
            DeadLetterCauseFinder causes) {
        this.catalog = catalog;
        this.messages = messages;
        this.archives = archives;
        this.policy = policy;
        this.apis = apis;
        this.causes = causes;
    }

    /**
     * @param only the queue to search; null for all of the account's
     * @throws InvalidRequestException if a parameter is invalid, even if there is nothing to search
     */
    public SearchScope resolve(Map<String, String> parameters, @Nullable QueueReference only) {
        Map<String, String> others = new HashMap<>(parameters);
        others.remove("queue");
        SearchParameters given = SearchParameters.of(others);
        if (only == null && Stream.of("api", "region", "group", "except").anyMatch(given.plain()::containsKey)) {
            throw new InvalidRequestException(
                    "This search covers all of an account's queues, so it does not accept api, region or group,"
                            + " nor except. Add a queue");
        }
        Queue named = only == null ? null : catalog.findCurrent(only);
        String group = parameters.get("group");
        ConsumerGroup chosen = named == null || group == null ? null : catalog.consumerGroup(named, group);
        AccountFilter accounts = AccountFilter.of(named == null ? parameters.get("account") : named.account(), apis);
        List<Entry> entries = named != null
                ? List.of(catalog.currentEntry(named))
                : catalog.all().stream()
                        .filter(entry -> accounts.includes(entry.queue().account()))
                        .toList();
        MessageState state = ConsoleMessageFilter.of(given, named == null ? apis.of(Provider.AWS) : apis.of(named))
                .criteria()
                .state();
        return new SearchScope(given, entries, state, accounts, named, chosen);
    }

    /** The same queues and groups, without any condition. */
    public SearchScope withoutConditions(SearchScope scope) {
        return scope.with(SearchParameters.of(Map.of()), MessageState.ANY);
    }

    /** Leaves out the consumer groups and archives that can neither have nor get a message in the wanted state. */
    List<Target> likelyTargets(SearchScope scope) {
        DeadLetterPaths paths = new DeadLetterPaths(scope.queues());
        Set<Integer> withMessages = scope.state == MessageState.ARCHIVED
                ? Set.of()
                : paths.withTargets(messages.groupsWithMessages(scope.queues()));
        return targets(scope, paths, group -> withMessages.contains(group.id()));
    }

    /** In the order in which to search them. */
    public List<Target> allTargets(SearchScope scope) {
        return targets(scope, new DeadLetterPaths(scope.queues()), _ -> scope.state != MessageState.ARCHIVED);
    }

    private List<Target> targets(SearchScope scope, DeadLetterPaths paths, Predicate<ConsumerGroup> mayHaveMessages) {
        boolean withArchives = scope.state == MessageState.ANY || scope.state == MessageState.ARCHIVED;
        Set<Integer> withArchived =
                withArchives ? archives.completeUsage(scope.queues()).keySet() : Set.of();
        List<Target> targets = new ArrayList<>();
        for (Entry entry : scope.entries) {
            boolean archivesNew =
                    withArchives && !policy.periodOf(entry.queue()).isZero();
            for (ConsumerGroup group : entry.queue().allConsumerGroups()) {
                boolean hasMessages = mayHaveMessages.test(group);
                if (hasMessages) {
                    targets.add(new Target(entry, group, new Place(false, paths.depthOf(group), group.id())));
                }
                if (withArchived.contains(group.id()) || (hasMessages && archivesNew)) {
                    targets.add(new Target(entry, group, new Place(true, 0, group.id())));
                }
            }
        }
        return targets.stream()
                .filter(target -> scope.includes(target.queue(), target.consumerGroup()))
                .sorted(Comparator.comparing(Target::place, Place.ORDER))
                .toList();
    }

    public ConsoleMessageFilter filter(SearchScope scope, Target target) {
        return causes.filter(scope.given, target.queue(), target.consumerGroup(), target.isArchive());
    }

    /** Applies the conditions to a message that is in no queue, and so has neither a state nor a cause. */
    public Predicate<Message> filterOutsideQueues(SearchScope scope, Provider provider) {
        if (scope.state != MessageState.ANY || !scope.given.causes().isEmpty()) {
            return _ -> false;
        }
        ConsoleMessageFilter filter = ConsoleMessageFilter.of(scope.given, apis.of(provider));
        return message -> filter.criteria().admits(message, MessageState.ANY)
                && filter.exact().test(message);
    }

    /** Whether a message meets the conditions wherever it goes, as do its replays. */
    public boolean isOnContentOnly(SearchScope scope) {
        String search = scope.given.plain().getOrDefault("search", "").strip();
        return scope.given.isOnContentOnly()
                && (search.isEmpty()
                        || apis.all().stream().allMatch(api -> api.idsOf(search).isEmpty()));
    }
}
