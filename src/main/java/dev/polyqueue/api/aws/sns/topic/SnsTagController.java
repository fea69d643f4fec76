package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;

/**
 * The actions on the tags of topics.
 *
 * @see <a href="https://docs.aws.amazon.com/sns/latest/api/API_TagResource.html">SNS API Reference</a>
 */
@ApiController(Api.SNS)
class SnsTagController {

    private final SnsTagService tags;

    SnsTagController(SnsTagService tags) {
        this.tags = tags;
    }

    /** Adds tags, and overwrites those with the same keys: contract section 2.3. */
    @AwsAction("TagResource")
    TagResourceResult tagResource(@Valid TagResourceRequest request, AwsCaller caller) {
        return tags.add(request, caller);
    }

    /** Removes tags, and ignores unknown keys: contract section 2.3. */
    @AwsAction("UntagResource")
    UntagResourceResult untagResource(@Valid UntagResourceRequest request, AwsCaller caller) {
        return tags.remove(request, caller);
    }

    /** Returns the tags in the order of their keys: contract section 2.3. */
    @AwsAction("ListTagsForResource")
    ListTagsForResourceResult listTagsForResource(@Valid ListTagsForResourceRequest request, AwsCaller caller) {
        return tags.list(request, caller);
    }
}
