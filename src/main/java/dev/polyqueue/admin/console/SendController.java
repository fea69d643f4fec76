package dev.polyqueue.admin.console;

import dev.polyqueue.admin.console.MessageSender.Sent;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Sends messages to queues of any API. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}")
class SendController {

    private final QueueCatalog catalog;
    private final MessageSender sender;

    SendController(QueueCatalog catalog, MessageSender sender) {
        this.catalog = catalog;
        this.sender = sender;
    }

    /**
     * Sends a message to a queue of any API. The rules are those of the queue's API, and so are the errors. The message
     * has the form in which {@code showMessage} shows messages: what only a stored message has is ignored.
     */
    @PostMapping("/messages")
    @ResponseStatus(HttpStatus.CREATED)
    CompletableFuture<Sent> sendMessage(
            QueueReference reference,
            @RequestBody @Schema(implementation = OutgoingMessage.class) Map<String, Object> fields) {
        return sender.send(catalog.findToChange(reference).key(), List.of(MessageSender.read(fields)))
                .thenApply(sent -> sent.get(0));
    }
}
