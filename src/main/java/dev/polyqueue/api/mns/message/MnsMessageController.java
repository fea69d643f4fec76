package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.xml.RootElement;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.dispatch.ApiController;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations on the messages of a queue (contract section 3).
 *
 * @see <a href="https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description">
 *     MNS Developer Reference</a>
 */
@ApiController(Api.MNS)
@RequestMapping("/queues/{queueName}/messages")
@Tag(name = "Messages", description = "Send, peek at, receive and delete messages")
class MnsMessageController {

    private final MnsMessageService messages;

    MnsMessageController(MnsMessageService messages) {
        this.messages = messages;
    }

    /**
     * Send a message. For a delayed message, the response includes a {@code ReceiptHandle}. You can use it to delete
     * the message or change its visibility until the delay ends.
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    CompletableFuture<SendMessageResponse> sendMessage(
            @PathVariable("queueName") Queue queue, @Valid @RequestBody SendMessageRequest request) {
        return messages.send(queue, request);
    }

    /**
     * Send up to 16 messages. The messages can total at most 65536 bytes. If some are rejected, the others are still
     * sent, but the response is a 500 with an entry for each message.
     */
    @PostMapping
    @RootElement("Messages")
    CompletableFuture<ResponseEntity<BatchSendMessageResponse>> batchSendMessage(
            MnsCaller caller,
            @PathVariable("queueName") Queue queue,
            @Valid @RequestBody BatchSendMessageRequest request) {
        return messages.sendBatch(caller, queue, request.message(), Function.identity())
                .thenApply(response -> ResponseEntity.status(
                                response.allSent() ? HttpStatus.CREATED : HttpStatus.INTERNAL_SERVER_ERROR)
                        .body(response));
    }

    /**
     * Receive a message. Returns the first message with the lowest priority number, and hides it for the queue's
     * {@code VisibilityTimeout}. Delete the message before that timeout expires. If there is no message, the response
     * is 404.
     *
     * @param waitseconds how long to wait for a message. Default: the queue's {@code PollingWaitSeconds}
     */
    @GetMapping
    CompletableFuture<ReceivedMessage> receiveMessage(
            MnsCaller caller,
            @PathVariable("queueName") Queue queue,
            @RequestParam(required = false) @Range(min = 0, max = Limits.MAX_WAIT) @Nullable Integer waitseconds) {
        return messages.receive(caller, queue, 1, waitseconds).thenApply(received -> received.getFirst());
    }

    /**
     * Receive up to 16 messages. Returns as soon as at least one message is available. The response is always a list,
     * even if you ask for one message.
     *
     * @param numOfMessages the maximum number of messages
     * @param waitseconds how long to wait for a message. Default: the queue's {@code PollingWaitSeconds}
     */
    @GetMapping(params = "numOfMessages")
    CompletableFuture<BatchReceiveMessageResponse> batchReceiveMessage(
            MnsCaller caller,
            @PathVariable("queueName") Queue queue,
            @RequestParam @Range(min = 1, max = Limits.MAX_BATCH_ENTRIES) Integer numOfMessages,
            @RequestParam(required = false) @Range(min = 0, max = Limits.MAX_WAIT) @Nullable Integer waitseconds) {
        return messages.receive(caller, queue, numOfMessages, waitseconds).thenApply(BatchReceiveMessageResponse::new);
    }

    /**
     * Peek at a message. Returns the message that a receive would return now, without changing it. If there is no
     * message, the response is 404.
     */
    @GetMapping(params = "peekonly=true")
    Callable<PeekedMessage> peekMessage(@PathVariable("queueName") Queue queue) {
        return () -> messages.peek(queue, 1).getFirst();
    }

    /**
     * Peek at up to 16 messages. The response is always a list, even if you ask for one message.
     *
     * @param numOfMessages the maximum number of messages
     */
    @GetMapping(params = {"peekonly=true", "numOfMessages"})
    Callable<BatchPeekMessageResponse> batchPeekMessage(
            @PathVariable("queueName") Queue queue,
            @RequestParam @Range(min = 1, max = Limits.MAX_BATCH_ENTRIES) Integer numOfMessages) {
        return () -> new BatchPeekMessageResponse(messages.peek(queue, numOfMessages));
    }

    /**
     * Change a message's visibility timeout. The response contains a new receipt handle. The old one becomes invalid,
     * unless {@code polyqueue.mns.strict-handles} is off. A delayed message stays delayed until the new timeout
     * expires.
     *
     * @param receiptHandle the message's latest receipt handle
     * @param visibilityTimeout in seconds, counted from now
     */
    @PutMapping
    CompletableFuture<ChangeMessageVisibilityResponse> changeMessageVisibility(
            @PathVariable("queueName") Queue queue,
            @RequestParam("ReceiptHandle") String receiptHandle,
            @RequestParam("VisibilityTimeout") @Range(min = 1, max = Limits.MAX_VISIBILITY_TIMEOUT)
                    Integer visibilityTimeout) {
        return messages.changeVisibility(queue, receiptHandle, Duration.ofSeconds(visibilityTimeout));
    }

    /**
     * Delete a message.
     *
     * @param receiptHandle the message's latest receipt handle
     */
    @DeleteMapping(params = "ReceiptHandle")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    CompletableFuture<Void> deleteMessage(
            @PathVariable("queueName") Queue queue, @RequestParam("ReceiptHandle") String receiptHandle) {
        return messages.delete(queue, receiptHandle);
    }

    /**
     * Delete up to 16 messages. If some cannot be deleted, the response is a 404 that lists them. The others are still
     * deleted.
     */
    @DeleteMapping
    CompletableFuture<ResponseEntity<BatchDeleteMessageResponse>> batchDeleteMessage(
            MnsCaller caller,
            @PathVariable("queueName") Queue queue,
            @Valid @RequestBody(required = false) @Nullable BatchDeleteMessageRequest request) {
        if (request == null) {
            throw MnsErrors.missingParameter("ReceiptHandle"); // probably a DeleteMessage without its handle
        }
        return messages.deleteBatch(caller, queue, request.receiptHandle())
                .thenApply(response -> response.error().isEmpty()
                        ? ResponseEntity.noContent().build()
                        : ResponseEntity.status(HttpStatus.NOT_FOUND).body(response));
    }
}
