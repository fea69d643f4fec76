package dev.polyqueue.admin.console.consumergroup;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.MessageView;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.ConsumerGroupEditor;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.search.ArchiveCriteria;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Changes consumer groups and tries out filters on behalf of the console. */
@Service
@ConditionalOnConsole
class ConsoleConsumerGroupService {

    private static final int MAX_TRIED = 100;
    private static final int MAX_SHOWN = 10;
    private static final String ATTRIBUTE = "attribute.";
    private static final Set<String> TRIAL_PARAMETERS = Set.of("api", "account", "region", "filter");
    private static final SearchCriteria LATEST = new SearchCriteria(
            MessageState.ANY,
            SearchOrder.LAST_SENT_FIRST,
            "",
            List.of(),
            "",
            "",
            "",
            "",
            0,
            Long.MAX_VALUE,
            ArchiveCriteria.ANY,
            4 * MessageView.PREVIEW_LENGTH);

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ApiRegistry apis;
    private final ConsumerGroupEditor editor;

    ConsoleConsumerGroupService(
            QueueCatalog catalog, MessageSearchService search, ApiRegistry apis, ConsumerGroupEditor editor) {
        this.catalog = catalog;
        this.search = search;
        this.apis = apis;
        this.editor = editor;
    }

    private ConsumerGroupActions actions(Queue queue) {
        if (apis.of(queue) instanceof ConsumerGroupActions actions) {
            return actions;
        }
        throw new InvalidRequestException(
                queue.key().provider().queueApi() + " queues have no consumer groups. Only OCI queues do");
    }

    void create(QueueReference reference, Map<String, @Nullable Object> attributes) {
        Queue queue = findToChange(reference);
        editor.create(queue, attributes);
    }

    void change(QueueReference reference, String group, Map<String, @Nullable Object> attributes) {
        Queue queue = findToChange(reference);
        editor.change(queue, consumerGroup(queue, group), attributes);
    }

    void delete(QueueReference reference, String group) {
        Queue queue = findToChange(reference);
        editor.delete(queue, consumerGroup(queue, group));
    }

    FilterTrial tryFilter(QueueReference reference, String filter, Map<String, String> parameters) {
        for (String name : parameters.keySet()) {
            if (!name.startsWith(ATTRIBUTE) && !TRIAL_PARAMETERS.contains(name)) {
                throw new InvalidRequestException(
                        "Unknown parameter " + name + ". The sample message takes only attribute.<name>");
            }
        }
        Queue queue = catalog.find(reference);
        AttributeFilter compiled = actions(queue).filter(filter);
        List<Attribute> attributes = parameters.entrySet().stream()
                .filter(parameter -> parameter.getKey().startsWith(ATTRIBUTE))
                .map(parameter -> Attribute.text(
                        parameter.getKey().substring(ATTRIBUTE.length()), "String", parameter.getValue()))
                .toList();
        boolean selects = compiled.selects(new Attributes(attributes, Map.of()));
        NavigableMap<Long, FoundMessage> latest = new TreeMap<>(Comparator.reverseOrder()); // copies share an ID
        for (ConsumerGroup group : queue.allConsumerGroups()) {
            search.next(queue, group, LATEST, null, MAX_TRIED)
                    .messages()
                    .forEach(found -> latest.putIfAbsent(found.message().id(), found));
        }
        List<TriedMessage> tried = latest.values().stream()
                .limit(MAX_TRIED)
                .map(found -> tried(queue, found, compiled))
                .toList();
        int selected = (int) tried.stream().filter(TriedMessage::selected).count();
        return new FilterTrial(selects, selected, tried.size(), tried.subList(0, Math.min(tried.size(), MAX_SHOWN)));
    }

    private TriedMessage tried(Queue queue, FoundMessage found, AttributeFilter filter) {
        MessageView view =
                MessageView.inList(queue, apis.of(queue), found, found.message().sentAt());
        return new TriedMessage(
                view.id(),
                view.body() == null ? "" : view.body(),
                filter.selects(found.message().attributes()));
    }

    private ConsumerGroup consumerGroup(Queue queue, String name) {
        ConsumerGroup group = catalog.consumerGroup(queue, name);
        if (group.isDeadLetterGroup()) {
            throw new InvalidRequestException(
                    name + " holds dead letters. Change or delete its consumer group instead");
        }
        return group;
    }

    private Queue findToChange(QueueReference reference) {
        Queue queue = catalog.findToChange(reference);
        actions(queue); // refuses the queues of other APIs
        return queue;
    }
}
