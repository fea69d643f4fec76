package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations on the tags of event source mappings.
 *
 * @see <a href="https://docs.aws.amazon.com/lambda/latest/api/API_TagResource.html">Lambda API Reference</a>
 */
@ApiController(Api.LAMBDA)
@RequestMapping("/2017-03-31/tags/{arn}")
class LambdaTagController {

    private final LambdaMappingService mappings;

    LambdaTagController(LambdaMappingService mappings) {
        this.mappings = mappings;
    }

    /** Returns the tags in the order of their keys. */
    @GetMapping
    ResourceTags listTags(@PathVariable String arn, AwsCaller caller) {
        return mappings.listTags(arn, caller);
    }

    /** Adds tags, and overwrites those with the same keys. */
    @PostMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void tagResource(@PathVariable String arn, @RequestBody ResourceTags request, AwsCaller caller) {
        mappings.tag(arn, request.tags(), caller);
    }

    /** Removes tags, and ignores unknown keys. */
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void untagResource(@PathVariable String arn, @RequestParam List<String> tagKeys, AwsCaller caller) {
        mappings.untag(arn, tagKeys, caller);
    }
}
