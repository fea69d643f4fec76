package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Sends messages to queues of any API. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH)
class SendController {

    private final QueueCatalog catalog;
    private final MessageSender sender;

    SendController(QueueCatalog catalog, MessageSender sender) {
        this.catalog = catalog;
        this.sender = sender;
    }

    /**
     * Sends a message to a queue in any API. The queue's API determines the rules and errors. The body uses the format
     * that {@code showMessage} returns; read-only fields such as the ID are ignored.
     *
     * @param group the only consumer group that gets the message, whatever its filter. A dead-letter group stands
     *     for its consumer group. By default, every group whose filter matches
     */
    @PostMapping("/messages")
    @ResponseStatus(HttpStatus.CREATED)
    SendResult sendMessage(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody OutgoingMessage message) {
        return sender.send(catalog.findToChange(reference).key(), group, List.of(message))
                .getFirst();
    }
}
