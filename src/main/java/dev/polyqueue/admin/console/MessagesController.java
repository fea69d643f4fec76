package dev.polyqueue.admin.console;

import dev.polyqueue.admin.console.MessageSearch.MessagePage;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows messages without receiving them. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}/messages")
class MessagesController {

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final MessageSearch pages;
    private final Clocks clocks;
    private final ApiNames apis;
    private final @Nullable MessageHistory history;

    /** @param history null if the test tools are off */
    MessagesController(
            QueueCatalog catalog,
            MessageSearchService search,
            MessageSearch pages,
            Clocks clocks,
            ApiNames apis,
            @Nullable MessageHistory history) {
        this.catalog = catalog;
        this.search = search;
        this.pages = pages;
        this.clocks = clocks;
        this.apis = apis;
        this.history = history;
    }

    /**
     * Lists or searches messages without receiving them. Messages can also be selected by a field of a JSON body, such
     * as {@code body.customer.id=42}, and by a message attribute, such as {@code attribute.color=red}, or
     * {@code withoutAttribute=color}. {@code withoutSource=true} selects those that were never dead-lettered. Texts and
     * fields are also found inside Base64, JSON in a string, and the envelopes of SNS, MNS, CloudEvents and Celery.
     * {@code field=customer.id,total} returns the values of up to 10 fields.
     *
     * <p>Up to 10,000 messages are sorted by the time of sending. More are listed by priority or channel, and then by
     * when they become visible. FIFO queues are listed by message group.
     *
     * <p>A long search answers after a quarter of a second with what it has found, perhaps nothing. As long as there is
     * a {@code next}, ask again with it as {@code after}.
     *
     * @param group a consumer group or dead-letter group. By default, the one that every queue has
     * @param after the value of {@code next} in the previous response
     * @param limit how many to list at most, from 1 to 500
     */
    @GetMapping
    CompletableFuture<MessagePage> listMessages(
            QueueReference reference,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "50") int limit) {
        if (limit < 1 || limit > MessageSearch.MAX_PAGE) {
            throw new InvalidRequestException("limit must be from 1 to " + MessageSearch.MAX_PAGE + ", not " + limit);
        }
        MessagePosition start = after == null ? null : MessageView.position("after", after);
        Queue queue = catalog.find(reference);
        MessageFilter filter = MessageFilter.of(parameters, apis.of(queue));
        return pages.page(queue, QueuesController.consumerGroup(queue, group), filter, start, limit);
    }

    /**
     * Shows a message without receiving it. If the test tools are on, it includes what happened to the message, and
     * also finds messages that are gone.
     *
     * @param key the {@code key} of a message from {@code listMessages}
     * @param group a consumer group or dead-letter group. By default, the one that every queue has
     * @param body whether to include the body
     */
    @GetMapping("/{message}")
    CompletableFuture<MessageView> showMessage(
            QueueReference reference,
            @PathVariable("message") String key,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(defaultValue = "true") boolean body) {
        MessagePosition position = MessageView.position("The key of a message", key);
        Queue queue = catalog.find(reference);
        return search.find(queue, QueuesController.consumerGroup(queue, group), position, body)
                .thenApply(found -> {
                    @Nullable List<EventView> events = history == null ? null : history.of(queue, position.id());
                    String id = apis.messageId(queue, position.id());
                    if (found.isPresent()) {
                        return MessageView.complete(id, found.get(), clocks.now(queue.account()), body, events);
                    }
                    if (events == null || events.isEmpty()) {
                        throw InvalidRequestException.notFound(
                                "Message " + id + " is not in the queue. It was deleted, moved or has expired");
                    }
                    return MessageView.gone(id, position, events);
                });
    }
}
