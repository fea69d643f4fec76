package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.DirectCall;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The operations on queues (contract sections 2.2 to 2.5).
 *
 * @see <a href="https://www.alibabacloud.com/help/en/mns/developer-reference/request-protocol-description">
 *     MNS Developer Reference</a>
 */
@ApiController(Api.MNS)
@RequestMapping("/queues")
@Tag(name = "Queues", description = "Create, find, configure and delete queues")
class MnsQueueController {

    private final MnsQueueService queues;

    MnsQueueController(MnsQueueService queues) {
        this.queues = queues;
    }

    /**
     * Create a queue. If it already exists with the same attributes, it is left unchanged and the response is 204.
     * Omitted attributes are compared using their defaults.
     */
    @PutMapping("/{queueName}")
    ResponseEntity<Void> createQueue(
            MnsCaller caller,
            @PathVariable("queueName") QueueKey key,
            @Valid @RequestBody(required = false) @Nullable QueueAttributes attributes) {
        return queues.create(key, attributes == null ? QueueAttributes.NONE : attributes)
                .at(caller.queueUrl(key.name()));
    }

    /** Configure a queue. Changes only the attributes in the request. */
    @PutMapping(path = "/{queueName}", params = "metaoverride=true")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void setQueueAttributes(@PathVariable("queueName") Queue queue, @Valid @RequestBody QueueAttributes attributes) {
        queues.setAttributes(queue.key(), attributes);
    }

    /** Get a queue. The three message counts are exact. */
    @GetMapping("/{queueName}")
    Callable<QueueMeta> getQueueAttributes(@PathVariable("queueName") Queue queue) {
        return () -> queues.getAttributes(queue);
    }

    /** Delete a queue and its messages. Succeeds even if it does not exist. */
    @DeleteMapping("/{queueName}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void deleteQueue(@PathVariable("queueName") QueueKey key) {
        queues.delete(key);
    }

    /**
     * List queues. Returns the results for the request's account and region, sorted by name.
     *
     * @param prefix return only names that start with this prefix
     * @param marker the {@code NextMarker} from the previous response
     * @param retNumber the maximum number of results
     * @param withMeta {@code true} to return the attributes in addition to the URL and the name
     */
    @GetMapping
    @ReadsManyResources
    Callable<ListQueueResponse> listQueue(
            MnsCaller caller,
            @RequestHeader(name = "x-mns-prefix", defaultValue = "") String prefix,
            @RequestHeader(name = "x-mns-marker", defaultValue = "") String marker,
            @RequestHeader(name = "x-mns-ret-number", defaultValue = "1000") @Range(min = 1, max = Limits.MAX_PAGE_SIZE)
                    Integer retNumber,
            @RequestHeader(name = "x-mns-with-meta", defaultValue = "false") String withMeta) {
        Listing listing = Listing.of(prefix, marker, retNumber, withMeta);
        return DirectCall.unless(listing.withMeta(), () -> queues.list(caller, listing));
    }
}
