package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.validation.ChannelId;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The operations on messages. They return futures, so that no request holds a thread while it waits.
 *
 * @see <a href="https://docs.oracle.com/iaas/api/#/en/queue/20210201/">OCI Queue API Reference</a>
 */
@ApiController(Api.OCI)
@RequestMapping(OciHttp.VERSION + "/queues/{queueId}")
@Tag(name = "Messages")
class OciMessageController {

    private final OciMessageService messages;
    private final OciStatsService stats;

    OciMessageController(OciMessageService messages, OciStatsService stats) {
        this.messages = messages;
        this.stats = stats;
    }

    /**
     * Puts up to twenty messages into a queue. Stores all of the messages or none of them. They are written to disk
     * before the response is sent. Each message goes to every enabled consumer group whose filter it matches.
     */
    @PostMapping("/messages") // contract section 3.2
    CompletableFuture<PutMessages> putMessages(
            @PathVariable String queueId, @Valid @RequestBody PutMessagesDetails details, OciCaller caller) {
        return messages.put(queueId, details, caller);
    }

    /**
     * Gets messages. Waits for a message, and hides the returned messages. The messages in a response either all come
     * from the same channel or all have no channel. To see a consumer group's filter at work, put its ID into
     * {@code consumerGroupId}, both here and when you delete the messages.
     */
    @GetMapping("/messages") // contract section 3.3
    CompletableFuture<GetMessages> getMessages(
            @PathVariable String queueId,
            @RequestParam(required = false) @Range(min = 0, max = OciMessageService.MAX_VISIBILITY_SECONDS) @Nullable
                    Integer visibilityInSeconds,
            @RequestParam(required = false) @Range(min = 0, max = 30) @Nullable Integer timeoutInSeconds,
            @RequestParam(defaultValue = "1") @Range(min = 1, max = 20) int limit,
            @RequestParam(required = false) @ChannelId @Nullable String channelFilter,
            @RequestParam(required = false) @Nullable String consumerGroupId,
            OciCaller caller) {
        ReceiveOptions options = new ReceiveOptions(visibilityInSeconds, timeoutInSeconds, limit, channelFilter);
        return messages.get(queueId, consumerGroupId, options, caller);
    }

    /** Changes a message's visibility timeout. The new timeout starts now. 0 makes the message visible immediately. */
    @PutMapping("/messages/{messageReceipt}") // contract section 3.5
    CompletableFuture<UpdatedMessage> updateMessage(
            @PathVariable String queueId,
            @PathVariable String messageReceipt,
            @RequestParam(required = false) @Nullable String consumerGroupId,
            @Valid @RequestBody UpdateMessageDetails details,
            OciCaller caller) {
        return messages.update(queueId, consumerGroupId, messageReceipt, details.visibilityInSeconds(), caller);
    }

    /** Deletes a message. */
    @DeleteMapping("/messages/{messageReceipt}") // contract section 3.5
    CompletableFuture<ResponseEntity<Void>> deleteMessage(
            @PathVariable String queueId,
            @PathVariable String messageReceipt,
            @RequestParam(required = false) @Nullable String consumerGroupId,
            OciCaller caller) {
        return messages.delete(queueId, consumerGroupId, messageReceipt, caller)
                .thenApply(_ -> ResponseEntity.noContent().build());
    }

    /** Changes the visibility timeout of up to twenty messages. Each entry has its own result, in request order. */
    @PostMapping("/messages/actions/updateMessages") // contract section 3.5
    CompletableFuture<UpdateMessagesResult> updateMessages(
            @PathVariable String queueId,
            @RequestParam(required = false) @Nullable String consumerGroupId,
            @Valid @RequestBody UpdateMessagesDetails details,
            OciCaller caller) {
        return messages.updateBatch(queueId, consumerGroupId, details, caller);
    }

    /**
     * Deletes up to twenty messages. Each entry has its own result, in request order. An empty object means success.
     */
    @PostMapping("/messages/actions/deleteMessages") // contract section 3.5
    CompletableFuture<DeleteMessagesResult> deleteMessages(
            @PathVariable String queueId,
            @RequestParam(required = false) @Nullable String consumerGroupId,
            @Valid @RequestBody DeleteMessagesDetails details,
            OciCaller caller) {
        return messages.deleteBatch(queueId, consumerGroupId, details, caller);
    }

    /** Gets the number and size of a consumer group's messages. */
    @GetMapping("/stats") // contract section 3.6
    Callable<QueueStats> getStats(
            @PathVariable String queueId,
            @RequestParam(required = false) @ChannelId @Nullable String channelId,
            @RequestParam(required = false) @Nullable String consumerGroupId,
            OciCaller caller) {
        return () -> stats.stats(queueId, consumerGroupId, channelId, caller);
    }

    /** Lists the channels that have messages. Sorted by ID. */
    @GetMapping("/channels") // contract section 3.4
    Callable<ResponseEntity<ChannelCollection>> listChannels(
            @PathVariable String queueId,
            @RequestParam(defaultValue = Page.DEFAULT_LIMIT) @Range(min = 1, max = Page.MAX_LIMIT) int limit,
            @RequestParam(required = false) @Nullable String page,
            @RequestParam(required = false) @ChannelId @Nullable String channelFilter,
            @RequestParam(required = false) @Nullable String consumerGroupId,
            OciCaller caller) {
        return () -> stats.channels(queueId, consumerGroupId, channelFilter, limit, page, caller)
                .toResponse(ChannelCollection::new);
    }
}
