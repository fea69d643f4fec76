package dev.polyqueue.api.aws.sqs.tag;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;

/**
 * The actions on the tags of queues: contract section 2.20.
 *
 * @see <a href="https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_TagQueue.html">
 *     SQS API Reference</a>
 */
@ApiController(Api.SQS)
class SqsTagController {

    private final SqsTagService tags;

    SqsTagController(SqsTagService tags) {
        this.tags = tags;
    }

    /** Adds tags, and overwrites those with the same keys. */
    @AwsAction("TagQueue")
    void tagQueue(@Valid TagQueueRequest request, AwsCaller caller) {
        tags.add(request, caller);
    }

    /** Removes tags, and ignores unknown keys. */
    @AwsAction("UntagQueue")
    void untagQueue(@Valid UntagQueueRequest request, AwsCaller caller) {
        tags.remove(request, caller);
    }

    /** Returns all tags, sorted by key. */
    @AwsAction("ListQueueTags")
    ListQueueTagsResult listQueueTags(@Valid ListQueueTagsRequest request, AwsCaller caller) {
        return tags.list(request, caller);
    }
}
