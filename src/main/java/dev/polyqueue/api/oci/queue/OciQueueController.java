package dev.polyqueue.api.oci.queue;

import static dev.polyqueue.api.oci.OciHttp.accepted;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.Listing;
import dev.polyqueue.api.oci.resource.Precondition;
import dev.polyqueue.api.oci.resource.ResourceFilter;
import dev.polyqueue.api.oci.resource.SortBy;
import dev.polyqueue.api.oci.resource.SortOrder;
import dev.polyqueue.api.oci.validation.DisplayName;
import dev.polyqueue.api.oci.validation.Identifier;
import dev.polyqueue.api.oci.workrequest.RetryToken;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.DirectCall;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.CodePointLength;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The operations on queues.
 *
 * @see <a href="https://docs.oracle.com/iaas/api/#/en/queue/20210201/">OCI Queue API Reference</a>
 */
@ApiController(Api.OCI)
@RequestMapping(OciHttp.VERSION + "/queues")
@Tag(name = "Queues")
class OciQueueController {

    private final OciQueueService queues;
    private final OciPurgeService purges;

    OciQueueController(OciQueueService queues, OciPurgeService purges) {
        this.queues = queues;
        this.purges = purges;
    }

    /** Creates a queue. The response identifies a work request, which contains the queue's OCID. */
    @PostMapping // contract section 2.2
    ResponseEntity<Void> createQueue(
            @Valid @RequestBody CreateQueueDetails details,
            @RequestHeader(name = OciHttp.RETRY_TOKEN, required = false)
                    @CodePointLength(max = RetryToken.MAX_LENGTH)
                    @Nullable
                    String retryToken,
            OciCaller caller) {
        return accepted(queues.create(details, retryToken, caller));
    }

    /** Lists queues. Without parameters, returns all queues, newest first, including recently deleted ones. */
    @GetMapping // contract section 2.8
    @ReadsManyResources
    Callable<ResponseEntity<QueueCollection>> listQueues(
            @RequestParam(required = false) @Identifier @Nullable String compartmentId,
            @RequestParam(required = false) @Nullable LifecycleState lifecycleState,
            @RequestParam(required = false) @DisplayName @Nullable String displayName,
            @RequestParam(required = false) @Identifier @Nullable String id,
            @RequestParam(defaultValue = Page.DEFAULT_LIMIT) @Range(min = 1, max = Page.MAX_LIMIT) int limit,
            @RequestParam(required = false) @Nullable String page,
            @RequestParam(required = false) @Nullable SortOrder sortOrder,
            @RequestParam(required = false) @Nullable SortBy sortBy,
            OciCaller caller) {
        ResourceFilter filter = new ResourceFilter(id, displayName, lifecycleState);
        Listing listing = Listing.of(sortBy, sortOrder, limit, page);
        return DirectCall.unless(
                id == null,
                () -> queues.list(compartmentId, filter, listing, caller).toResponse(QueueCollection::new));
    }

    /** Gets a queue. A deleted queue is returned with the state {@code DELETED} for 24 hours. */
    @GetMapping("/{queueId}") // contract section 2.2
    ResponseEntity<Queue> getQueue(@PathVariable String queueId, OciCaller caller) {
        return queues.get(queueId, caller).toResponse();
    }

    /** Configures a queue. Fields that are absent or null stay unchanged. */
    @PutMapping("/{queueId}") // contract section 2.2
    ResponseEntity<Void> updateQueue(
            @PathVariable String queueId,
            @Valid @RequestBody UpdateQueueDetails details,
            @RequestHeader(name = OciHttp.IF_MATCH, required = false) @Nullable String ifMatch,
            OciCaller caller) {
        return accepted(queues.update(queueId, details, Precondition.ifMatch(ifMatch), caller));
    }

    /** Deletes a queue, its consumer groups and its messages. */
    @DeleteMapping("/{queueId}") // contract section 2.5
    ResponseEntity<Void> deleteQueue(
            @PathVariable String queueId,
            @RequestHeader(name = OciHttp.IF_MATCH, required = false) @Nullable String ifMatch,
            OciCaller caller) {
        return accepted(queues.delete(queueId, Precondition.ifMatch(ifMatch), caller));
    }

    /** Moves a queue to another compartment. Compartments are not validated. */
    @PostMapping("/{queueId}/actions/changeCompartment") // contract section 2.1
    ResponseEntity<Void> changeQueueCompartment(
            @PathVariable String queueId,
            @Valid @RequestBody ChangeQueueCompartmentDetails details,
            @RequestHeader(name = OciHttp.IF_MATCH, required = false) @Nullable String ifMatch,
            OciCaller caller) {
        return accepted(
                queues.changeCompartment(queueId, details.compartmentId(), Precondition.ifMatch(ifMatch), caller));
    }

    /** Deletes some or all of a queue's messages. */
    @PostMapping("/{queueId}/actions/purge") // contract section 2.2
    ResponseEntity<Void> purgeQueue(
            @PathVariable String queueId,
            @Valid @RequestBody PurgeQueueDetails details,
            @RequestHeader(name = OciHttp.IF_MATCH, required = false) @Nullable String ifMatch,
            OciCaller caller) {
        return accepted(purges.purge(queueId, details, Precondition.ifMatch(ifMatch), caller));
    }
}
