package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.DeadLetterCauseFinder;
import dev.polyqueue.admin.console.task.SelectionReader;
import dev.polyqueue.admin.console.task.SelectionService;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchCursor;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Prepares the export of a consumer group's messages. */
@Service
@ConditionalOnConsole
class MessageExportService {

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_IDS_ON_HEAP = 10_000;

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final SelectionService selections;
    private final ClockRegistry clocks;
    private final ApiRegistry apis;
    private final DeadLetterCauseFinder causes;

    MessageExportService(
            QueueCatalog catalog,
            MessageSearchService search,
            SelectionService selections,
            ClockRegistry clocks,
            ApiRegistry apis,
            DeadLetterCauseFinder causes) {
        this.catalog = catalog;
        this.search = search;
        this.selections = selections;
        this.clocks = clocks;
        this.apis = apis;
        this.causes = causes;
    }

    /**
     * Checks the parameters. No message is read until the export is asked for its first chunk.
     *
     * @param parameters the parameters of the request, see {@link ConsoleMessageFilter}
     * @param keys the comma-separated keys of the messages to export; null for all that match
     * @param selectionId the selection to export; null for all that match
     */
    MessageExport export(
            Queue queue,
            @Nullable String group,
            Map<String, String> parameters,
            @Nullable String keys,
            @Nullable String selectionId) {
        ConsumerGroup consumerGroup = catalog.consumerGroup(queue, group);
        Map<String, String> criteria = new HashMap<>(parameters);
        criteria.remove("messages");
        criteria.remove("selection");
        // Without an end, a producer that is faster than the download would keep it going
        ConsoleMessageFilter filter = causes.filter(criteria, queue, consumerGroup)
                .sentBefore(clocks.now(queue.account()) + 1)
                .withOrder(SearchOrder.FIRST_SENT_FIRST, true);
        MessageExport.Source source;
        if (selectionId != null) {
            BulkTask selection = selections.findToUse(queue, consumerGroup, selectionId, parameters);
            source = selected(selections.read(queue, consumerGroup, selection, parameters));
        } else if (keys != null) {
            SelectionService.checkNoFilters("messages", parameters);
            source = selected(selections.read(queue, consumerGroup, List.of(keys.split(",", -1))));
        } else {
            source = matching(queue, consumerGroup, filter.criteria());
        }
        ExportConverter converter = new ExportConverter(queue, consumerGroup, apis.of(queue), newIdSet());
        return new MessageExport(source, filter.exact(), converter, () -> clocks.now(queue.account()), newIdSet());
    }

    private static SpillingLongSet newIdSet() {
        return new SpillingLongSet(MAX_IDS_ON_HEAP, Path.of(System.getProperty("java.io.tmpdir")));
    }

    private static MessageExport.Source selected(SelectionReader reader) {
        return () ->
                new MessageExport.Step(reader.hasNext() ? reader.next(true).messages() : List.of(), !reader.hasNext());
    }

    private MessageExport.Source matching(Queue queue, ConsumerGroup consumerGroup, SearchCriteria criteria) {
        return new MessageExport.Source() {
            private @Nullable SearchCursor position;

            @Override
            public MessageExport.Step next() {
                SearchPage page = search.next(queue, consumerGroup, criteria, position, MAX_PER_STEP);
                position = page.end();
                return new MessageExport.Step(page.messages(), position == null);
            }
        };
    }
}
