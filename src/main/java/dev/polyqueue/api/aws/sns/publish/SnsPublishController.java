package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;
import java.util.concurrent.CompletableFuture;

/**
 * The actions that publish messages.
 *
 * @see <a href="https://docs.aws.amazon.com/sns/latest/api/API_Publish.html">SNS API Reference</a>
 */
@ApiController(Api.SNS)
class SnsPublishController {

    private final SnsPublishService messages;

    SnsPublishController(SnsPublishService messages) {
        this.messages = messages;
    }

    /** Publishes a message, which is in all subscribed queues when the response is sent: contract section 4.1. */
    @AwsAction("Publish")
    CompletableFuture<PublishResult> publish(@Valid PublishRequest request, AwsCaller caller) {
        return messages.publish(request, caller);
    }

    /** Publishes up to ten messages, all or none: contract section 4.3. */
    @AwsAction("PublishBatch")
    CompletableFuture<PublishBatchResult> publishBatch(@Valid PublishBatchRequest request, AwsCaller caller) {
        return messages.publishBatch(request, caller);
    }
}
