package dev.polyqueue.api.oci.consumergroup;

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
 * The operations on consumer groups.
 *
 * @see <a href="https://docs.oracle.com/iaas/api/#/en/queue/20210201/">OCI Queue API Reference</a>
 */
@ApiController(Api.OCI)
@RequestMapping(OciHttp.VERSION + "/consumerGroups")
@Tag(name = "Consumer groups")
class ConsumerGroupController {

    private final ConsumerGroupService consumerGroups;

    ConsumerGroupController(ConsumerGroupService consumerGroups) {
        this.consumerGroups = consumerGroups;
    }

    /**
     * Creates a consumer group. The group's OCID is in the work request. The filter is applied once per message, when
     * the message is sent.
     */
    @PostMapping // contract section 2.4
    ResponseEntity<Void> createConsumerGroup(
            @Valid @RequestBody CreateConsumerGroupDetails details,
            @RequestHeader(name = OciHttp.RETRY_TOKEN, required = false)
                    @CodePointLength(max = RetryToken.MAX_LENGTH)
                    @Nullable
                    String retryToken,
            OciCaller caller) {
        return accepted(consumerGroups.create(details, retryToken, caller));
    }

    /** Lists consumer groups. Includes the primary consumer group, which has the same OCID as the queue. */
    @GetMapping // contract section 2.8
    @ReadsManyResources
    Callable<ResponseEntity<ConsumerGroupCollection>> listConsumerGroups(
            @RequestParam(required = false) @Identifier @Nullable String queueId,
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
                () -> consumerGroups.list(queueId, filter, listing, caller).toResponse(ConsumerGroupCollection::new));
    }

    /** Gets a consumer group. A deleted group is returned with the state {@code DELETED} for 24 hours. */
    @GetMapping("/{consumerGroupId}") // contract section 2.4
    ResponseEntity<ConsumerGroup> getConsumerGroup(@PathVariable String consumerGroupId, OciCaller caller) {
        return consumerGroups.get(consumerGroupId, caller).toResponse();
    }

    /**
     * Configures a consumer group. Fields that are absent or null stay unchanged. A new filter applies only to later
     * messages.
     */
    @PutMapping("/{consumerGroupId}") // contract section 2.4
    ResponseEntity<Void> updateConsumerGroup(
            @PathVariable String consumerGroupId,
            @Valid @RequestBody UpdateConsumerGroupDetails details,
            @RequestHeader(name = OciHttp.IF_MATCH, required = false) @Nullable String ifMatch,
            OciCaller caller) {
        return accepted(consumerGroups.update(consumerGroupId, details, Precondition.ifMatch(ifMatch), caller));
    }

    /** Deletes a consumer group and its messages. The primary consumer group cannot be deleted. */
    @DeleteMapping("/{consumerGroupId}") // contract section 2.5
    ResponseEntity<Void> deleteConsumerGroup(
            @PathVariable String consumerGroupId,
            @RequestHeader(name = OciHttp.IF_MATCH, required = false) @Nullable String ifMatch,
            OciCaller caller) {
        return accepted(consumerGroups.delete(consumerGroupId, Precondition.ifMatch(ifMatch), caller));
    }
}
