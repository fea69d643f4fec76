package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;
import java.util.concurrent.CompletableFuture;

/**
 * The actions on messages. Their futures complete after the commit, and a long poll holds no thread.
 *
 * @see <a href="https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_SendMessage.html">
 *     SQS API Reference</a>
 */
@ApiController(Api.SQS)
class SqsMessageController {

    private final SqsSendService sender;
    private final SqsReceiveService receiver;
    private final SqsDeleteService deleter;
    private final SqsVisibilityService visibility;

    SqsMessageController(
            SqsSendService sender,
            SqsReceiveService receiver,
            SqsDeleteService deleter,
            SqsVisibilityService visibility) {
        this.sender = sender;
        this.receiver = receiver;
        this.deleter = deleter;
        this.visibility = visibility;
    }

    /** Stores a message: contract section 2.11. */
    @AwsAction("SendMessage")
    CompletableFuture<SendMessageResult> sendMessage(@Valid SendMessageRequest request, AwsCaller caller) {
        return sender.send(request, caller);
    }

    /** Stores up to ten messages, skipping invalid ones: contract section 2.12. */
    @AwsAction("SendMessageBatch")
    CompletableFuture<SendMessageBatchResult> sendMessageBatch(
            @Valid SendMessageBatchRequest request, AwsCaller caller) {
        return sender.sendBatch(request, caller);
    }

    /** Claims up to ten messages, and may wait for them: contract sections 2.13, 4.4, 5.1 to 5.5. */
    @AwsAction("ReceiveMessage")
    CompletableFuture<ReceiveMessageResult> receiveMessage(@Valid ReceiveMessageRequest request, AwsCaller caller) {
        return receiver.receive(request, caller);
    }

    /** Deletes a received message: contract section 2.14. */
    @AwsAction("DeleteMessage")
    CompletableFuture<Void> deleteMessage(@Valid DeleteMessageRequest request, AwsCaller caller) {
        return deleter.delete(request, caller);
    }

    /** Deletes up to ten received messages: contract section 2.15. */
    @AwsAction("DeleteMessageBatch")
    CompletableFuture<DeleteMessageBatchResult> deleteMessageBatch(
            @Valid DeleteMessageBatchRequest request, AwsCaller caller) {
        return deleter.deleteBatch(request, caller);
    }

    /** Sets when a received message becomes visible again: contract sections 2.16, 5.1, 5.2. */
    @AwsAction("ChangeMessageVisibility")
    CompletableFuture<Void> changeMessageVisibility(@Valid ChangeMessageVisibilityRequest request, AwsCaller caller) {
        return visibility.change(request, caller);
    }

    /** Sets when up to ten received messages become visible again: contract section 2.17. */
    @AwsAction("ChangeMessageVisibilityBatch")
    CompletableFuture<ChangeMessageVisibilityBatchResult> changeMessageVisibilityBatch(
            @Valid ChangeMessageVisibilityBatchRequest request, AwsCaller caller) {
        return visibility.changeBatch(request, caller);
    }
}
