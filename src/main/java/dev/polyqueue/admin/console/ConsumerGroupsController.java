package dev.polyqueue.admin.console;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Manages consumer groups by the rules of their API, and tries their filters. */
@Tag(name = "Consumer groups")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}")
class ConsumerGroupsController {

    private static final int MAX_TRIED = 100;
    private static final String ATTRIBUTE = "attribute.";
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
            4 * MessageView.PREVIEW);

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ApiNames apis;

    ConsumerGroupsController(QueueCatalog catalog, MessageSearchService search, ApiNames apis) {
        this.catalog = catalog;
        this.search = search;
        this.apis = apis;
    }

    private ConsumerGroupActions actions(Queue queue) {
        if (apis.of(queue) instanceof ConsumerGroupActions actions) {
            return actions;
        }
        throw new InvalidRequestException(
                "Queues of " + queue.key().provider().queueApi() + " have no consumer groups, only those of OCI");
    }

    /**
     * Creates a consumer group. By the rules of OCI Queue. The body is as in a file of queues.
     *
     * @param attributes as in a file of queues
     */
    @PostMapping("/groups")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void addConsumerGroup(QueueReference reference, @RequestBody Map<String, @Nullable Object> attributes) {
        Queue queue = catalog.findToChange(reference);
        actions(queue).createGroup(queue, attributes);
    }

    /**
     * Changes a consumer group. As {@code addConsumerGroup}. Attributes that the body does not have stay as they are.
     *
     * @param group the {@code name} of a consumer group from {@code showQueue}
     * @param attributes as in a file of queues. Those that are missing stay as they are
     */
    @PatchMapping("/groups/{group}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeConsumerGroup(
            QueueReference reference,
            @PathVariable String group,
            @RequestBody Map<String, @Nullable Object> attributes) {
        Queue queue = catalog.findToChange(reference);
        actions(queue).changeGroup(queue, QueuesController.consumerGroup(queue, group), attributes);
    }

    /**
     * Deletes a consumer group with its messages.
     *
     * @param group the {@code name} of a consumer group from {@code showQueue}
     */
    @DeleteMapping("/groups/{group}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeConsumerGroup(QueueReference reference, @PathVariable String group) {
        Queue queue = catalog.findToChange(reference);
        actions(queue).deleteGroup(queue, QueuesController.consumerGroup(queue, group));
    }

    /**
     * What a filter selects.
     *
     * @param selects whether it selects a message with the given attributes
     * @param selected how many of the latest messages it selects
     * @param tried how many these are, at most 100
     * @param messages the beginnings of the latest ones
     */
    record Trial(boolean selects, int selected, int tried, List<TriedMessage> messages) {}

    record TriedMessage(String id, String body, boolean selected) {}

    /**
     * Tries a filter of a consumer group. Tries it on the latest messages of the queue, and on one that need not exist.
     * That message has the attributes in parameters such as {@code attribute.amount=2500}.
     *
     * @param parameters {@code attribute.<name>} is an attribute of that message
     */
    @GetMapping("/filter")
    CompletableFuture<Trial> tryFilter(
            QueueReference reference,
            @RequestParam String filter,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters) {
        Queue queue = catalog.find(reference);
        AttributeFilter compiled = actions(queue).filter(filter);
        List<Attribute> attributes = parameters.entrySet().stream()
                .filter(parameter -> parameter.getKey().startsWith(ATTRIBUTE))
                .map(parameter -> Attribute.text(
                        parameter.getKey().substring(ATTRIBUTE.length()), "String", parameter.getValue()))
                .toList();
        boolean selects = compiled.selects(new Attributes(attributes, Map.of()));
        return search.next(queue, queue.primary(), LATEST, null, MAX_TRIED).thenApply(step -> {
            List<TriedMessage> tried = step.messages().stream()
                    .map(found -> tried(queue, found, compiled))
                    .toList();
            int selected = (int) tried.stream().filter(TriedMessage::selected).count();
            return new Trial(selects, selected, tried.size(), tried.subList(0, Math.min(tried.size(), 10)));
        });
    }

    private TriedMessage tried(Queue queue, FoundMessage found, AttributeFilter filter) {
        MessageView view = MessageView.inList(
                apis.messageId(queue, found.message().id()),
                found,
                found.position().visibleAt());
        return new TriedMessage(
                view.id(),
                view.body() == null ? "" : view.body(),
                filter.selects(found.message().attributes()));
    }
}
