package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.workrequest.WorkRequest;
import dev.polyqueue.engine.workrequest.WorkRequestListing;
import dev.polyqueue.engine.workrequest.WorkRequestListing.Position;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import dev.polyqueue.api.oci.Listing.Page;
import dev.polyqueue.api.oci.Listing.PageToken;
import dev.polyqueue.api.oci.WorkRequests.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations on work requests (contract section 2.6). */
final class WorkRequestOperations {

    private static final String LIST = "work requests";
    private static final long MAX_RETRY_AFTER_MILLIS = 30_000;

    private final WorkRequestService store;
    private final Clock clock;

    WorkRequestOperations(WorkRequestService store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** The body of GetWorkRequest, and an entry of ListWorkRequests. */
    record View(
            WorkOperation operationType,
            Status status,
            String id,
            String compartmentId,
            List<Resource> resources,
            double percentComplete,
            String timeAccepted,
            String timeStarted,
            @Nullable String timeFinished) {

        /** The status of a work request. Work begins when it is accepted, and never fails. */
        enum Status {
            IN_PROGRESS,
            SUCCEEDED
        }

        /** The resource that the work request is about. */
        record Resource(String entityType, String actionType, String identifier, String entityUri) {}

        static View of(WorkRequest request, long now) {
            boolean done = now >= request.finishedAt();
            WorkOperation operation = Work.of(request).operation();
            String resource = WorkRequests.resource(request);
            return new View(
                    operation,
                    done ? Status.SUCCEEDED : Status.IN_PROGRESS,
                    request.id(),
                    request.owner(),
                    List.of(new Resource(
                            operation.entityType(),
                            done ? operation.actionType() : Status.IN_PROGRESS.name(),
                            resource,
                            operation.entityUri(resource))),
                    done ? 100.0 : percent(request, now),
                    OciResponse.time(request.acceptedAt()),
                    OciResponse.time(request.acceptedAt()),
                    done ? OciResponse.time(request.finishedAt()) : null);
        }

        private static double percent(WorkRequest request, long now) {
            double whole = request.finishedAt() - request.acceptedAt();
            return Math.floor(100 * Math.max(0, now - request.acceptedAt()) / whole);
        }
    }

    /** Lists work requests, newest first. */
    OciResponse list(Call call) {
        String compartment = call.identifier(OciQueue.COMPARTMENT);
        String id = call.identifier("workRequestId");
        int limit = Page.limit(call);
        Position after = position(PageToken.read(call.text("page"), LIST));
        List<WorkRequest> found = id == null
                ? store.list(new WorkRequestListing(Dialect.OCI, compartment, after, limit + 1))
                : find(id).stream()
                        .filter(request -> compartment == null || compartment.equals(request.owner()))
                        .toList();
        long now = clock.now();
        return Page.of(found, limit, last -> new PageToken(LIST, last.id(), Long.toString(last.acceptedAt())))
                .answer(request -> View.of(request, now));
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

    OciResponse get(Call call) {
        long now = clock.now();
        WorkRequest request = workRequest(call);
        return OciResponse.ok(View.of(request, now), retryAfter(request.finishedAt() - now));
    }

    /** The header {@code retry-after} in whole seconds, sent only while the work is in progress (D14). */
    private static Map<String, String> retryAfter(long millis) {
        return millis <= 0
                ? Map.of()
                : Map.of("retry-after", Long.toString((Math.min(millis, MAX_RETRY_AFTER_MILLIS) + 999) / 1000));
    }

    /** Lists the errors of a work request: none, since invalid requests are refused at once (D15). */
    OciResponse listErrors(Call call) {
        Page.limit(call);
        if (call.text("page") != null) {
            throw PageToken.invalidToken();
        }
        workRequest(call);
        return new Page<>(List.of(), null).answer(error -> error);
    }

    /** An entry of ListWorkRequestLogs. */
    record LogEntry(String message, String timestamp) {}

    /** The events until now, in chronological order. */
    private static List<LogEntry> log(WorkRequest request, long now) {
        List<LogEntry> entries = new ArrayList<>();
        entries.add(new LogEntry("accepted " + request.operation(), OciResponse.time(request.acceptedAt())));
        if (now >= request.finishedAt()) {
            String done = Work.of(request).operation().logText();
            entries.add(new LogEntry("successfully " + done, OciResponse.time(request.finishedAt())));
        }
        return entries;
    }

    /** Lists the log of a work request in chronological order. */
    OciResponse listLogs(Call call) {
        String id = call.id();
        int limit = Page.limit(call);
        PageToken after = PageToken.read(call.text("page"), "logs " + id);
        long begin = after == null ? 0 : Math.max(0, after.number() + 1);
        List<LogEntry> rest =
                log(workRequest(call), clock.now()).stream().skip(begin).toList();
        return Page.of(rest, limit, last -> new PageToken("logs " + id, id, Long.toString(begin + limit - 1)))
                .answer(entry -> entry);
    }

    private WorkRequest workRequest(Call call) {
        return find(call.id()).orElseThrow(() -> OciErrors.notFound("work request " + call.id()));
    }

    private Optional<WorkRequest> find(String ocid) {
        return Ocid.parse(Ocid.WORK_REQUEST, ocid) == null ? Optional.empty() : store.find(Dialect.OCI, ocid);
    }
}
