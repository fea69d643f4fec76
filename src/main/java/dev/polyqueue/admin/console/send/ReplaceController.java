package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Replaces a message, such as a dead letter that needs a correction. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH + "/messages/{message}/replace")
class ReplaceController {

    private final MessageReplaceService replacer;

    ReplaceController(MessageReplaceService replacer) {
        this.replacer = replacer;
    }

    /**
     * Replaces a message with a corrected one. Stores the new message and then deletes the original, so both exist if
     * the server stops in between. Nothing is sent if the original was received, moved or deleted since
     * {@code listMessages}. As in a redrive, only the original's consumer group gets the new message. It keeps
     * the original's trace context, unless the body has {@code systemAttributes}.
     *
     * @param key the {@code key} of a message from {@code listMessages}
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     * @param toSource whether to send the new message to the queue that the original was dead-lettered from
     * @param evenIfReceived whether to replace the original although it was received after its key was listed
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    Replacement replaceMessage(
            QueueReference reference,
            @PathVariable("message") String key,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(defaultValue = "false") boolean toSource,
            @RequestParam(defaultValue = "false") boolean evenIfReceived,
            @RequestBody OutgoingMessage message) {
        return replacer.replace(reference, key, group, toSource, evenIfReceived, message);
    }
}
