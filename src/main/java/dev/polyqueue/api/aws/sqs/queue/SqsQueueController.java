package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.DirectCall;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;

/**
 * The actions on queues and their attributes.
 *
 * @see <a href="https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_CreateQueue.html">
 *     SQS API Reference</a>
 */
@ApiController(Api.SQS)
class SqsQueueController {

    private final SqsQueueService queues;

    SqsQueueController(SqsQueueService queues) {
        this.queues = queues;
    }

    /** Creates a queue, or finds one with the same attributes: contract sections 2.1, 3.2. */
    @AwsAction(value = "CreateQueue", onResourcePaths = false)
    CreateQueueResult createQueue(@Valid CreateQueueRequest request, AwsCaller caller) {
        return queues.create(request, caller);
    }

    /** Finds a queue by its name: contract section 2.2. */
    @AwsAction("GetQueueUrl")
    GetQueueUrlResult getQueueUrl(@Valid GetQueueUrlRequest request, AwsCaller caller) {
        return queues.getUrl(request, caller);
    }

    /** Lists the queues of the caller's account and region: contract section 2.3. */
    @AwsAction(value = "ListQueues", onResourcePaths = false)
    ListQueuesResult listQueues(@Valid ListQueuesRequest request, AwsCaller caller) {
        return queues.list(request, caller);
    }

    /** Deletes a queue with its messages: contract section 2.4. */
    @AwsAction("DeleteQueue")
    void deleteQueue(@Valid DeleteQueueRequest request, AwsCaller caller) {
        queues.delete(request, caller);
    }

    /** Deletes all messages of a queue: contract sections 2.5, 5.6. */
    @AwsAction("PurgeQueue")
    void purgeQueue(@Valid PurgeQueueRequest request, AwsCaller caller) {
        queues.purge(request, caller);
    }

    /** Returns attributes, including the message counts: contract sections 2.6, 3.1. */
    @AwsAction("GetQueueAttributes")
    Callable<GetQueueAttributesResult> getQueueAttributes(@Valid GetQueueAttributesRequest request, AwsCaller caller) {
        return DirectCall.unless(
                QueueAttribute.includeCounter(request.attributeNames()), () -> queues.getAttributes(request, caller));
    }

    /** Changes the named attributes only: contract sections 2.7, 3. */
    @AwsAction("SetQueueAttributes")
    void setQueueAttributes(@Valid SetQueueAttributesRequest request, AwsCaller caller) {
        queues.setAttributes(request, caller);
    }

    /** Lists the queues that have this one as their dead-letter queue: contract section 2.8. */
    @AwsAction("ListDeadLetterSourceQueues")
    ListDeadLetterSourceQueuesResult listDeadLetterSourceQueues(
            @Valid ListDeadLetterSourceQueuesRequest request, AwsCaller caller) {
        return queues.listDeadLetterSources(request, caller);
    }
}
