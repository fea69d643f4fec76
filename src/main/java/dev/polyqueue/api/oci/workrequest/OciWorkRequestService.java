package dev.polyqueue.api.oci.workrequest;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.paging.PageToken;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.workrequest.DeletedResource;
import dev.polyqueue.engine.workrequest.WorkRequest;
import dev.polyqueue.engine.workrequest.WorkRequest.Retry;
import dev.polyqueue.engine.workrequest.WorkRequestListing;
import dev.polyqueue.engine.workrequest.WorkRequestListing.Position;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records the work request of every change, in the transaction of the change, and answers queries about them. */
@Service
public class OciWorkRequestService {

    private static final String RESOURCE = "resource";
    private static final String QUEUE_NAME = "queueName";
    private static final List<String> DELETIONS =
            List.of(OperationType.DELETE_QUEUE.name(), OperationType.DELETE_CONSUMER_GROUP.name());
    private static final String LIST = "work requests";

    /** The fewest work requests to read at a time for a key that may see only some of them. */
    private static final int MIN_BATCH = 100;

    private final WorkRequestService store;
    private final ClockRegistry clocks;
    private final OciSettings settings;

    OciWorkRequestService(WorkRequestService store, ClockRegistry clocks, OciSettings settings) {
        this.store = store;
        this.clocks = clocks;
        this.settings = settings;
    }

    /** Accepts an operation now, without recording its work request. */
    public Work accept(String account, OperationType operation) {
        long now = clocks.now(account);
        String id = Ocid.random(Ocid.WORK_REQUEST, settings.region()).toString();
        return new Work(
                id, account, operation, now, now + settings.workRequestDelay().toMillis());
    }

    /**
     * Records the work request of a change to a resource.
     *
     * @param queueName the display name of the resource's queue, which decides which keys see the work request
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void record(Work work, String compartment, String queueName, String resourceId) {
        add(work, compartment, Map.of(RESOURCE, resourceId, QUEUE_NAME, queueName), null);
    }

    /** Like {@link #record}, for a deletion and the resources that it deletes. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recordDeletion(
            Work work, String compartment, String queueName, String resourceId, List<DeletedResource> deleted) {
        store.addDeletion(
                request(work, compartment, Map.of(RESOURCE, resourceId, QUEUE_NAME, queueName), null), deleted);
    }

    /** Removes the work requests of all deletions in an account. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void forgetDeletions(String account) {
        store.remove(Provider.OCI, account, DELETIONS);
    }

    /**
     * Creates a resource at most once for each retry token. The work request is recorded first, so that concurrent
     * requests with the same token wait for each other.
     *
     * @param token null if the caller will not retry
     * @param resource supplies the new OCID and compartment; not called for a retry
     * @param create creates the resource with the given OCID unless it exists, or throws an {@link OciException}
     * @return the OCID of the work request; for a retry, that of the first request
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public String createOnce(
            String account,
            OperationType operation,
            @Nullable RetryToken token,
            Supplier<NewResource> resource,
            BiConsumer<String, Work> create) {
        Retry retry = token == null ? null : token.forOperation(operation);
        Optional<WorkRequest> first = retry == null ? Optional.empty() : findByToken(account, retry);
        if (retry != null && first.isPresent()) {
            return repeat(first.get(), retry, create);
        }
        Work work = accept(account, operation);
        NewResource planned = resource.get();
        Map<String, String> attributes = Map.of(RESOURCE, planned.ocid().toString(), QUEUE_NAME, planned.queueName());
        if (!add(work, planned.compartment(), attributes, retry)) {
            return createOnce(account, operation, token, resource, create); // another request with the token was faster
        }
        create.accept(planned.ocid().toString(), work);
        return work.id();
    }

    private static String repeat(WorkRequest first, Retry retry, BiConsumer<String, Work> create) {
        if (first.retry() == null || !first.retry().fingerprint().equals(retry.fingerprint())) {
            throw OciErrors.invalidatedRetryToken();
        }
        try {
            create.accept(resourceId(first), work(first));
        } catch (OciException refused) {
            // The first request was valid, so a 400 now means that the parent resource has been deleted, and the
            // created one with it.
            throw refused.status() == HttpStatus.BAD_REQUEST.value() ? OciErrors.invalidatedRetryToken() : refused;
        }
        return first.id();
    }

    /** Invalidates the retry token of a work request, because the resource that it created is being removed. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void invalidateRetryToken(String workRequestId) {
        store.invalidateToken(Provider.OCI, workRequestId);
    }

    WorkRequestProgress get(OciCaller caller, String workRequestId) {
        return progress(require(caller, workRequestId), clocks.now(caller.account()));
    }

    /** Lists the work requests that the caller may see, newest first. */
    Page<WorkRequestProgress> list(
            OciCaller caller,
            @Nullable String compartmentId,
            @Nullable String workRequestId,
            int limit,
            @Nullable String page) {
        Position after = position(PageToken.read(page, LIST));
        List<WorkRequest> found = workRequestId == null
                ? listVisible(caller, compartmentId, after, limit + 1)
                : find(caller, workRequestId).stream()
                        .filter(request -> compartmentId == null || compartmentId.equals(request.owner()))
                        .toList();
        long now = clocks.now(caller.account());
        return Page.of(found, limit, last -> new PageToken(LIST, last.id(), Long.toString(last.acceptedAt())).text())
                .map(request -> progress(request, now));
    }

    private List<WorkRequest> listVisible(
            OciCaller caller, @Nullable String compartmentId, @Nullable Position start, int limit) {
        int batchSize = caller.rights().restrictsQueues() ? Math.max(limit, MIN_BATCH) : limit;
        List<WorkRequest> visible = new ArrayList<>();
        Position after = start;
        while (true) {
            List<WorkRequest> batch =
                    store.list(new WorkRequestListing(Provider.OCI, caller.account(), compartmentId, after, batchSize));
            batch.stream()
                    .filter(request -> maySee(caller, request))
                    .limit(limit - visible.size())
                    .forEach(visible::add);
            if (visible.size() == limit || batch.size() < batchSize) {
                return visible;
            }
            WorkRequest last = batch.getLast();
            after = new Position(last.acceptedAt(), last.id());
        }
    }

    /** A work request without a recorded queue is visible only to keys that may use all queues. */
    private static boolean maySee(OciCaller caller, WorkRequest request) {
        return caller.rights().allowsQueue(request.attributes().getOrDefault(QUEUE_NAME, ""));
    }

    /** Lists the errors of a work request: none, since invalid requests are refused at once. */
    Page<WorkRequestError> listErrors(OciCaller caller, String workRequestId, @Nullable String page) {
        if (page != null) {
            throw PageToken.invalidToken();
        }
        require(caller, workRequestId);
        return new Page<>(List.of(), null);
    }

    /** Lists the events of a work request until now, in chronological order. */
    Page<WorkRequestLogEntry> listLogs(OciCaller caller, String workRequestId, int limit, @Nullable String page) {
        String list = "logs " + workRequestId;
        PageToken after = PageToken.read(page, list);
        long begin = after == null ? 0 : Math.max(0, after.number() + 1);
        List<WorkRequestLogEntry> rest =
                log(work(require(caller, workRequestId))).stream().skip(begin).toList();
        return Page.of(rest, limit, _ -> new PageToken(list, workRequestId, Long.toString(begin + limit - 1)).text());
    }

    private List<WorkRequestLogEntry> log(Work work) {
        var accepted = new WorkRequestLogEntry("accepted " + work.operation(), Instant.ofEpochMilli(work.acceptedAt()));
        var finished = new WorkRequestLogEntry(
                "successfully " + work.operation().logText(), Instant.ofEpochMilli(work.finishedAt()));
        return clocks.now(work.account()) < work.finishedAt() ? List.of(accepted) : List.of(accepted, finished);
    }

    private static @Nullable Position position(@Nullable PageToken token) {
        if (token == null) {
            return null;
        }
        if (Ocid.parse(Ocid.WORK_REQUEST, token.id()) == null) {
            throw PageToken.invalidToken();
        }
        return new Position(token.number(), token.id());
    }

    private WorkRequest require(OciCaller caller, String id) {
        return find(caller, id).orElseThrow(() -> OciErrors.notFound("work request " + id));
    }

    private Optional<WorkRequest> find(OciCaller caller, String id) {
        return Ocid.parse(Ocid.WORK_REQUEST, id) == null
                ? Optional.empty()
                : store.find(Provider.OCI, id)
                        .filter(found -> found.account().equals(caller.account()) && maySee(caller, found));
    }

    /** Finds the work request that was created with a retry token, if the token is still valid. */
    private Optional<WorkRequest> findByToken(String account, Retry retry) {
        Optional<WorkRequest> found = store.findByToken(Provider.OCI, retry.scope(), retry.token());
        long oldestValid = clocks.now(account) - WorkRequest.TOKEN_RETENTION.toMillis();
        if (found.isPresent() && found.get().acceptedAt() < oldestValid) {
            store.removeToken(Provider.OCI, found.get().id());
            return Optional.empty();
        }
        return found;
    }

    /** Returns false if there is a work request with the same retry token. */
    private boolean add(Work work, String compartment, Map<String, String> attributes, @Nullable Retry retry) {
        return store.add(request(work, compartment, attributes, retry));
    }

    private static WorkRequest request(
            Work work, String compartment, Map<String, String> attributes, @Nullable Retry retry) {
        return new WorkRequest(
                work.id(),
                Provider.OCI,
                work.account(),
                work.operation().name(),
                compartment,
                attributes,
                retry,
                work.acceptedAt(),
                work.finishedAt());
    }

    private static WorkRequestProgress progress(WorkRequest request, long now) {
        return WorkRequestProgress.of(work(request), request.owner(), resourceId(request), now);
    }

    private static Work work(WorkRequest request) {
        OperationType operation = OperationType.valueOf(request.operation());
        return new Work(request.id(), request.account(), operation, request.acceptedAt(), request.finishedAt());
    }

    private static String resourceId(WorkRequest request) {
        return Objects.requireNonNull(request.attributes().get(RESOURCE));
    }
}
