package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.DeadLetterCauseFinder;
import dev.polyqueue.admin.console.message.MessageKeys;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Prepares the export of a consumer group's messages. */
@Service
@ConditionalOnConsole
class MessageExportService {

    private static final int MAX_PER_STEP = 500;

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ClockRegistry clocks;
    private final ApiRegistry apis;
    private final DeadLetterCauseFinder causes;

    MessageExportService(
            QueueCatalog catalog,
            MessageSearchService search,
            ClockRegistry clocks,
            ApiRegistry apis,
            DeadLetterCauseFinder causes) {
        this.catalog = catalog;
        this.search = search;
        this.clocks = clocks;
        this.apis = apis;
        this.causes = causes;
    }

    /**
     * Checks the parameters. No message is read until the export is asked for its first chunk.
     *
     * @param parameters the parameters of the request, see {@link ConsoleMessageFilter}
     * @param keys the comma-separated keys of the messages to export; null for all that match
     */
    MessageExport export(Queue queue, @Nullable String group, Map<String, String> parameters, @Nullable String keys) {
        ConsumerGroup consumerGroup = catalog.consumerGroup(queue, group);
        Map<String, String> criteria = new HashMap<>(parameters);
        criteria.remove("messages");
        ConsoleMessageFilter filter =
                causes.filter(criteria, queue, consumerGroup).withOrder(SearchOrder.AT_LEAST_ONCE, true);
        MessageExport.Source source = keys == null
                ? after -> search.next(queue, consumerGroup, filter.criteria(), after, MAX_PER_STEP)
                : selected(queue, consumerGroup, keys);
        ExportConverter converter = new ExportConverter(queue, apis.of(queue));
        return new MessageExport(
                source, filter.exact(), found -> converter.convert(found, clocks.now(queue.account())));
    }

    private MessageExport.Source selected(Queue queue, ConsumerGroup consumerGroup, String keys) {
        List<MessagePosition> positions = Stream.of(keys.split(",", -1))
                .map(MessageKeys::parse)
                .distinct()
                .sorted(Comparator.comparingLong(MessagePosition::sequence).thenComparingLong(MessagePosition::id))
                .toList();
        return after -> {
            int next = after == null ? 0 : positions.indexOf(after) + 1;
            MessagePosition end = next + 1 < positions.size() ? positions.get(next) : null;
            return new SearchPage(
                    search.find(queue, consumerGroup, positions.get(next), true).stream()
                            .toList(),
                    end,
                    1);
        };
    }
}
