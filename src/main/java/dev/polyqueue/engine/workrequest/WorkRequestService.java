package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.workrequest.WorkRequest.Retry;
import dev.polyqueue.engine.workrequest.WorkRequestListing.Position;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.data.domain.Limit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Records and finds work requests. */
@Service
@Transactional
public class WorkRequestService {

    /** The position before the first page. It is far in the future because tests can move the clock forward. */
    private static final Position START =
            new Position(Instant.parse("9999-01-01T00:00:00Z").toEpochMilli(), "");

    private final WorkRequestRepository repository;
    private final DeletedResourceRepository deleted;
    private final ClockRegistry clocks;

    WorkRequestService(WorkRequestRepository repository, DeletedResourceRepository deleted, ClockRegistry clocks) {
        this.repository = repository;
        this.deleted = deleted;
        this.clocks = clocks;
    }

    /** Adds a request; false if there is already one with the same retry token. */
    public boolean add(WorkRequest request) {
        Retry retry = request.retry();
        if (retry != null
                && findByToken(request.provider(), retry.scope(), retry.token()).isPresent()) {
            return false;
        }
        repository.saveAndFlush(new WorkRequestEntity(request));
        return true;
    }

    public Optional<WorkRequest> find(Provider provider, String id) {
        return repository.findByProviderAndId(provider, id).map(WorkRequestEntity::toWorkRequest);
    }

    public Optional<WorkRequest> findByToken(Provider provider, String scope, String token) {
        return repository
                .findByProviderAndRetryScopeAndRetryToken(provider, scope, token)
                .map(WorkRequestEntity::toWorkRequest);
    }

    /** Invalidates a request's retry token, if it has one. Called when the resource that it created is deleted. */
    public void invalidateToken(Provider provider, String id) {
        repository.replaceFingerprint(provider, id, Retry.INVALIDATED);
    }

    /** Frees a request's retry token, so that another request can use it. */
    public void removeToken(Provider provider, String id) {
        repository.clearToken(provider, id);
    }

    public List<WorkRequest> list(WorkRequestListing listing) {
        Position after = Objects.requireNonNullElse(listing.after(), START);
        return repository
                .findPage(
                        listing.provider(),
                        listing.account(),
                        listing.owner(),
                        Instant.ofEpochMilli(after.acceptedAt()),
                        after.id(),
                        Limit.of(listing.limit()))
                .stream()
                .map(WorkRequestEntity::toWorkRequest)
                .toList();
    }

    /** Adds the request for a deletion, which has no retry token, with the resources that it deletes. */
    public void addDeletion(WorkRequest request, List<DeletedResource> resources) {
        repository.saveAndFlush(new WorkRequestEntity(request));
        resources.forEach(resource -> deleted.put(request, resource));
    }

    /**
     * Reads the {@link DeletedResource#lastState} of one resource.
     *
     * @param deletedAfter epoch milliseconds
     */
    public Optional<String> lastState(String account, DeletedResource.Kind kind, String id, long deletedAfter) {
        return deleted.lastState(account, kind, id, deletedAfter);
    }

    public List<DeletedResourceListing.Entry> listDeleted(DeletedResourceListing listing) {
        return deleted.list(listing);
    }

    /** Reads the {@link DeletedResource#lastState} of some listed resources, in any order. */
    public List<String> lastStates(DeletedResourceListing listing, List<String> ids) {
        return ids.isEmpty() ? List.of() : deleted.lastStates(listing, ids);
    }

    /** Deletes an account's requests for the given operations. */
    public void remove(Provider provider, String account, List<String> operations) {
        repository.deleteOfOperations(provider, account, operations);
    }

    /**
     * Clears old retry tokens and deletes old requests. Both limits are acceptance times in epoch milliseconds.
     *
     * @return the number of cleared tokens plus the number of deleted requests
     */
    public int deleteOlderThan(long tokensBefore, long requestsBefore) {
        return repository.clearTokensAcceptedBefore(Instant.ofEpochMilli(tokensBefore))
                + repository.deleteAcceptedBefore(Instant.ofEpochMilli(requestsBefore));
    }

    @Scheduled(fixedDelay = 60_000, initialDelay = 60_000)
    void deleteOld() {
        long now = clocks.times().earliest();
        deleteOlderThan(now - WorkRequest.TOKEN_RETENTION.toMillis(), now - WorkRequest.RETENTION.toMillis());
    }
}
