package dev.polyqueue.api.oci;

import dev.polyqueue.engine.database.Transactions;
import dev.polyqueue.engine.queue.ConsumerGroup.GroupDefinition;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.workrequest.WorkRequest;
import dev.polyqueue.engine.workrequest.WorkRequest.Retry;
import dev.polyqueue.api.oci.Lifecycle.State;
import dev.polyqueue.api.oci.WorkRequests.Work;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Creates and changes queues and consumer groups, and records a work request each time, in the same transaction. */
public final class Changes {

    private static final int BAD_REQUEST = 400;
    private static final int MAX_TOKEN_LENGTH = 64;
    private static final Pattern TENANCY = Pattern.compile("keyId\\s*=\\s*\"([^\"/]*)");

    private final QueueService queues;
    private final WorkRequests workRequests;
    private final Transactions transactions;

    public Changes(QueueService queues, WorkRequests workRequests, Transactions transactions) {
        this.queues = queues;
        this.workRequests = workRequests;
        this.transactions = transactions;
    }

    /** The OCID and the compartment of a resource that does not exist yet. */
    record NewResource(String ocid, String compartment) {}

    /**
     * Creates a resource, only one for each retry token (contract section 5.3). The work request is stored first, so
     * that concurrent requests with the same token wait for each other.
     *
     * @param call the request, or null if the caller will not retry
     * @param resource not called if the request is a retry
     * @param create creates the resource with an OCID unless it exists; throws an {@link OciException} if it is refused
     */
    OciResponse create(
            WorkOperation operation,
            @Nullable Call call,
            Supplier<NewResource> resource,
            BiConsumer<String, Work> create) {
        Retry retry = call == null ? null : retry(call, operation);
        return transactions.call(() -> createOnce(operation, retry, resource, create));
    }

    private OciResponse createOnce(
            WorkOperation operation,
            @Nullable Retry retry,
            Supplier<NewResource> resource,
            BiConsumer<String, Work> create) {
        Optional<WorkRequest> first = retry == null ? Optional.empty() : workRequests.find(retry);
        if (retry != null && first.isPresent()) {
            return repeat(first.get(), retry, create);
        }
        Work work = workRequests.accept(operation);
        NewResource planned = resource.get();
        if (!workRequests.add(work, planned.compartment, planned.ocid, retry)) {
            return createOnce(operation, retry, resource, create); // a concurrent call with the same token was faster
        }
        create.accept(planned.ocid, work);
        return OciResponse.accepted(work.id());
    }

    private static OciResponse repeat(WorkRequest first, Retry retry, BiConsumer<String, Work> create) {
        if (first.retry() == null || !first.retry().fingerprint().equals(retry.fingerprint())) {
            throw OciErrors.invalidatedRetryToken();
        }
        try {
            create.accept(WorkRequests.resource(first), Work.of(first));
        } catch (OciException refused) {
            // The first request was valid, so a resource it names has been deleted since, and the created one with it.
            throw refused.status() == BAD_REQUEST ? OciErrors.invalidatedRetryToken() : refused;
        }
        return OciResponse.accepted(first.id());
    }

    /**
     * Reads the header {@code opc-retry-token}; null if there is none. Tokens are unique within a tenancy and an
     * operation.
     */
    private static @Nullable Retry retry(Call call, WorkOperation operation) {
        String token = call.header("opc-retry-token");
        if (token == null || token.isEmpty()) {
            return null;
        }
        JsonFields.checkLength("opc-retry-token", token, 1, MAX_TOKEN_LENGTH);
        return new Retry(operation + " " + tenancy(call.header("authorization")), token, fingerprint(call.body()));
    }

    private static String tenancy(@Nullable String authorization) {
        Matcher matcher = TENANCY.matcher(authorization == null ? "" : authorization);
        return matcher.find() ? matcher.group(1) : "";
    }

    private static String fingerprint(byte[] body) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The accepted operation, and the queue after the change. */
    public record Changed(Work work, OciQueue queue) {

        OciResponse answer() {
            return OciResponse.accepted(work.id());
        }
    }

    /**
     * A condition for a change: the resource is not busy and has the expected etag (contract sections 2.5 and 5.4).
     *
     * @param etag the expected etag, or null for any
     * @param busyAllowed whether the resource may be busy
     */
    public record Precondition(@Nullable String etag, boolean busyAllowed) {

        static final Precondition NOT_BUSY = new Precondition(null, false);

        /** Allows every change. */
        public static final Precondition NONE = new Precondition(null, true);

        /** Reads the header {@code if-match}, with or without quotation marks (D30). */
        static Precondition of(Call call) {
            String text = call.header("if-match");
            if (text == null || text.isBlank()) {
                return NOT_BUSY;
            }
            String etag = text.trim();
            boolean quoted = etag.length() >= 2 && etag.startsWith("\"") && etag.endsWith("\"");
            etag = quoted ? etag.substring(1, etag.length() - 1) : etag;
            return etag.equals("*") ? NOT_BUSY : new Precondition(etag, false);
        }

        /** @throws OciException if the precondition does not hold */
        void check(OciResource resource, long now) {
            State state = resource.state(now);
            if (!busyAllowed && state != State.ACTIVE && state != State.INACTIVE) {
                throw OciErrors.incorrectState(resource.id() + " is " + state);
            }
            if (etag != null && !etag.equals(resource.etag(now))) {
                throw OciErrors.noEtagMatch();
            }
        }
    }

    /** @throws OciException if the queue does not exist or the precondition does not hold */
    public Changed change(
            OciQueue target,
            WorkOperation operation,
            Precondition precondition,
            BiFunction<OciQueue, Work, Revision> change) {
        Work work = workRequests.accept(operation);
        return transactions.call(() -> {
            Queue after = queues.revise(target.queue().key(), queue -> {
                        OciQueue before = new OciQueue(queue);
                        if (before.lifecycle().isDeleted(work.acceptedAt())) {
                            return Optional.empty();
                        }
                        precondition.check(before, work.acceptedAt());
                        Revision revision = change.apply(before, work);
                        QueueDefinition changed = revision.definition();
                        return Optional.of(revision.withDefinition(
                                changed.withAttributes(work.markChanged(changed.attributes()))));
                    })
                    .orElseThrow(() -> OciErrors.notFound("queue " + target.id()));
            return changed(work, new OciQueue(after), target.id());
        });
    }

    /** @throws OciException if the group does not exist or the precondition does not hold */
    public Changed change(
            OciGroup target,
            WorkOperation operation,
            Precondition precondition,
            BiFunction<OciGroup, Work, GroupDefinition> change) {
        Work work = workRequests.accept(operation);
        return transactions.call(() -> {
            Queue after = queues.revise(target.engineQueue().key(), queue -> {
                        Optional<OciGroup> group = new OciQueue(queue)
                                .groups(work.acceptedAt()).stream()
                                        .filter(found -> found.id().equals(target.id()))
                                        .findFirst();
                        return group.map(before -> {
                            precondition.check(before, work.acceptedAt());
                            GroupDefinition changed = change.apply(before, work);
                            return Revision.of(queue)
                                    .withGroup(
                                            before.group().name(),
                                            changed.withAttributes(work.markChanged(changed.attributes())));
                        });
                    })
                    .orElseThrow(() -> OciErrors.notFound("consumer group " + target.id()));
            return changed(work, new OciQueue(after), target.id());
        });
    }

    private Changed changed(Work work, OciQueue after, String resource) {
        workRequests.add(work, after.compartment(), resource, null);
        return new Changed(work, after);
    }
}
