package dev.polyqueue.api.oci.workrequest;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.validation.Identifier;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.DirectCall;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The operations on work requests.
 *
 * @see <a href="https://docs.oracle.com/iaas/api/#/en/queue/20210201/">OCI Queue API Reference</a>
 */
@ApiController(Api.OCI)
@RequestMapping(OciHttp.VERSION + "/workRequests")
@Tag(name = "Work requests")
class WorkRequestController {

    private final OciWorkRequestService workRequests;

    WorkRequestController(OciWorkRequestService workRequests) {
        this.workRequests = workRequests;
    }

    /** Lists work requests. Newest first. */
    @GetMapping // contract section 2.6
    @ReadsManyResources
    Callable<ResponseEntity<WorkRequestSummaryCollection>> listWorkRequests(
            @RequestParam(required = false) @Identifier @Nullable String compartmentId,
            @RequestParam(required = false) @Identifier @Nullable String workRequestId,
            @RequestParam(defaultValue = Page.DEFAULT_LIMIT) @Range(min = 1, max = Page.MAX_LIMIT) int limit,
            @RequestParam(required = false) @Nullable String page,
            OciCaller caller) {
        return DirectCall.unless(
                workRequestId == null,
                () -> workRequests
                        .list(caller, compartmentId, workRequestId, limit, page)
                        .map(WorkRequestProgress::workRequest)
                        .toResponse(WorkRequestSummaryCollection::new));
    }

    /** Gets a work request. The OCID of a new resource is in {@code resources}. */
    @GetMapping("/{workRequestId}") // contract section 2.6
    ResponseEntity<WorkRequest> getWorkRequest(@PathVariable String workRequestId, OciCaller caller) {
        return workRequests.get(caller, workRequestId).toResponse();
    }

    /** Lists a work request's errors. Always empty, because invalid requests are rejected immediately. */
    @GetMapping("/{workRequestId}/errors") // contract section 2.6
    ResponseEntity<WorkRequestErrorCollection> listWorkRequestErrors(
            @PathVariable String workRequestId,
            @RequestParam(defaultValue = Page.DEFAULT_LIMIT) @Range(min = 1, max = Page.MAX_LIMIT) int limit,
            @RequestParam(required = false) @Nullable String page,
            OciCaller caller) {
        return workRequests.listErrors(caller, workRequestId, page).toResponse(WorkRequestErrorCollection::new);
    }

    /** Lists a work request's log entries. */
    @GetMapping("/{workRequestId}/logs") // contract section 2.6
    ResponseEntity<WorkRequestLogEntryCollection> listWorkRequestLogs(
            @PathVariable String workRequestId,
            @RequestParam(defaultValue = Page.DEFAULT_LIMIT) @Range(min = 1, max = Page.MAX_LIMIT) int limit,
            @RequestParam(required = false) @Nullable String page,
            OciCaller caller) {
        return workRequests.listLogs(caller, workRequestId, limit, page).toResponse(WorkRequestLogEntryCollection::new);
    }
}
