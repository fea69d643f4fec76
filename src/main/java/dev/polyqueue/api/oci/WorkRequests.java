package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.workrequest.WorkRequest;
import dev.polyqueue.engine.workrequest.WorkRequest.Retry;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates and stores work requests (contract section 2.6). */
public final class WorkRequests {

    private static final String RESOURCE = "resource";

    private final WorkRequestService store;
    private final Clock clock;
    private final Duration delay;
    private final String region;

    /** @param delay how long operations stay in progress */
    public WorkRequests(WorkRequestService store, Clock clock, Duration delay, String region) {
        this.store = store;
        this.clock = clock;
        this.delay = delay;
        this.region = region;
    }

    /**
     * An operation that has been accepted.
     *
     * @param id OCID of the work request
     * @param acceptedAt epoch milliseconds
     * @param finishedAt epoch milliseconds; may be in the future
     */
    public record Work(String id, WorkOperation operation, long acceptedAt, long finishedAt) {

        /** The work that a stored work request describes. */
        static Work of(WorkRequest request) {
            WorkOperation operation = WorkOperation.valueOf(request.operation());
            return new Work(request.id(), operation, request.acceptedAt(), request.finishedAt());
        }

        /** Whether the work is finished as soon as it is accepted, so that clients never see it in progress. */
        boolean isDone() {
            return finishedAt <= acceptedAt;
        }

        /** Adds the attributes that a resource gets when this operation creates it. */
        Map<String, String> markCreated(Map<String, String> attributes) {
            Map<String, String> marked = new HashMap<>(attributes);
            marked.put(OciQueue.CREATED, Long.toString(acceptedAt));
            marked.put(OciQueue.CREATED_BY, id);
            return markChanged(marked);
        }

        /** Updates the attributes that every change of a resource updates (contract sections 2.5 and 5.4). */
        Map<String, String> markChanged(Map<String, String> attributes) {
            Lifecycle lifecycle = new Lifecycle(operation.stateDuring(), operation.details(), finishedAt);
            Map<String, String> marked = new HashMap<>(attributes);
            marked.put(OciQueue.ETAG, UUID.randomUUID().toString());
            marked.put(OciQueue.LIFECYCLE, lifecycle.text());
            marked.put(OciQueue.UPDATED, Long.toString(acceptedAt));
            return marked;
        }
    }

    /** Accepts an operation now, without storing its work request. */
    public Work accept(WorkOperation operation) {
        long now = clock.now();
        String id = Ocid.random(Ocid.WORK_REQUEST, region).toString();
        return new Work(id, operation, now, now + delay.toMillis());
    }

    /** The OCID of the resource that a work request is about. */
    static String resource(WorkRequest request) {
        return Objects.requireNonNull(request.attributes().get(RESOURCE));
    }

    /** Finds the work request that was created with a retry token, if the token is still valid. */
    Optional<WorkRequest> find(Retry retry) {
        Optional<WorkRequest> found = store.findByToken(Dialect.OCI, retry.scope(), retry.token());
        long oldestValid = clock.now() - WorkRequest.TOKEN_KEPT.toMillis();
        if (found.isPresent() && found.get().acceptedAt() < oldestValid) {
            store.forget(oldestValid, clock.now() - WorkRequest.KEPT.toMillis());
            return Optional.empty();
        }
        return found;
    }

    /** Stores a work request; false if there is one with the same retry token. */
    public boolean add(Work work, String compartment, String resource, @Nullable Retry retry) {
        return store.add(new WorkRequest(
                work.id(),
                Dialect.OCI,
                Ocid.account(),
                work.operation().name(),
                compartment,
                Map.of(RESOURCE, resource),
                retry,
                work.acceptedAt(),
                work.finishedAt()));
    }
}
