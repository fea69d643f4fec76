package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.NotEmpty;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows the message groups of FIFO queues, and the messages that block them. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH + "/message-groups")
class MessageGroupsController {

    private final MessageGroupService groups;

    MessageGroupsController(MessageGroupService groups) {
        this.groups = groups;
    }

    /**
     * Lists a FIFO queue's message groups. A message group is blocked while its first message is hidden, that is, in
     * flight or delayed. In OCI Queue, the message groups are channels, and any message in flight blocks its channel.
     *
     * @param group an OCI queue's dead-letter group, to list the channels of its dead letters
     * @param text text to find in the name (case-insensitive)
     * @param blocked whether to list only blocked groups
     * @param order {@code oldest}, or {@code received} to start with the groups whose first message has the highest
     *     receive count
     * @param after the value of {@code next} in the previous response
     * @param limit the maximum number of entries in the response
     */
    @GetMapping
    Callable<MessageGroupPage> listMessageGroups(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(name = "search", defaultValue = "") String text,
            @RequestParam(defaultValue = "false") boolean blocked,
            @RequestParam(defaultValue = "oldest") MessageGroupSort order,
            @RequestParam(defaultValue = "0") long after,
            @RequestParam(defaultValue = "50") @Range(min = 1, max = 500) int limit) {
        return () -> groups.list(reference, group, text, blocked, order, after, limit);
    }

    /**
     * Lists a message group's next message, and those behind it that consumers have received too. A consumer that
     * retries them holds them only part of the time, so it does not matter whether they are in flight.
     *
     * @param messageGroup the name of the message group or channel
     * @param group an OCI queue's dead-letter group
     */
    @GetMapping("/batch")
    Callable<MessageBatch> showMessageGroupBatch(
            QueueReference reference,
            @RequestParam @NotEmpty String messageGroup,
            @RequestParam(required = false) @Nullable String group) {
        return () -> groups.batch(reference, group, messageGroup);
    }
}
