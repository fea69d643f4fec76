package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Map;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.Range;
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
@RequestMapping(QueueReference.PATH + "/messages")
class MessagesController {

    private final MessageBrowseService messages;

    MessagesController(MessageBrowseService messages) {
        this.messages = messages;
    }

    /**
     * Lists or searches messages without receiving them. {@code where} takes a condition as the commands do, such as
     * {@code body.amount >= 1000}, and {@code where.1}, {@code where.2} and so on take more. A parameter such as
     * {@code body.customer.id=42} or {@code attribute.color=red} compares a JSON field or an attribute to exactly that
     * text, and {@code withoutAttribute=color} selects the messages that lack one. {@code withoutSource=true} selects
     * messages that were never dead-lettered, and {@code cause=lateDelete,noResponse} selects dead letters by the kind
     * of their cause, or with {@code none} all others. Text and field searches also look inside Base64, JSON nested in
     * a string, and SNS, MNS, CloudEvents and Celery envelopes. {@code field=customer.id,total} returns the values of
     * up to 10 fields. {@code except} leaves out messages and their replays by their IDs, separated by commas.
     *
     * <p>{@code state=archived} selects the archive instead, sorted by when the messages finished. There,
     * {@code finishedAfter} and {@code finishedBefore} limit the search to a period, which also makes it quicker, and
     * {@code outcome} is {@code deleted}, {@code expired} or {@code removed}. {@code since} and {@code until} stand
     * for that period there, and otherwise for {@code sentAfter} and {@code sentBefore}.
     *
     * <p>If there are up to 10,000 messages, they are sorted by the time they were sent. If there are more, they are
     * listed by priority or channel, and then by when they become visible, with the retried ones at the end. No
     * message that stays in the queue is missed, but one that a consumer handles meanwhile can then come again, in its
     * later state. FIFO queues are listed by message group.
     *
     * <p>After a quarter of a second, a long search returns whatever it has found so far, which can be nothing. As
     * long as the response includes {@code next}, repeat the request with that value as {@code after}.
     *
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     * @param after the value of {@code next} in the previous response
     * @param limit the maximum number of entries in the response
     */
    @GetMapping
    Callable<MessagePage> listMessages(
            QueueReference reference,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "50") @Range(min = 1, max = MessageBrowseService.MAX_PAGE) int limit) {
        return () -> messages.list(reference, parameters, group, after, limit);
    }

    /**
     * Shows a message without receiving it. If the test tools are on, the response includes the message's history, and
     * deleted messages are found too.
     *
     * @param key the {@code key} of a message from {@code listMessages}
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     * @param body whether to include the body
     */
    @GetMapping("/{message}")
    Callable<MessageView> showMessage(
            QueueReference reference,
            @PathVariable("message") String key,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(defaultValue = "true") boolean body) {
        return () -> messages.show(reference, key, group, body);
    }
}
