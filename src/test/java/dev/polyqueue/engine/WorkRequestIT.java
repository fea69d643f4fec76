package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.workrequest.WorkRequest;
import dev.polyqueue.engine.workrequest.WorkRequest.Retry;
import dev.polyqueue.engine.workrequest.WorkRequestListing;
import dev.polyqueue.engine.workrequest.WorkRequestListing.Position;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How work requests and their retry tokens are stored and removed. */
class WorkRequestIT {

    private static final AtomicInteger NUMBER = new AtomicInteger();

    /** Before the work requests of other tests, but too recent for the server's own job to remove anything. */
    private static final long RECENTLY = System.currentTimeMillis() - WorkRequest.TOKEN_RETENTION.toMillis() / 2;

    private final WorkRequestService store = TestServer.shared().bean(WorkRequestService.class);
    private final int number = NUMBER.incrementAndGet();
    private final String owner = "owner-" + number;

    @Test
    void workRequestsAreFoundByIdAndRetryToken() {
        WorkRequest request = new WorkRequest(
                "all-" + number,
                Provider.ALIBABA,
                "1",
                "PAINT",
                owner,
                Map.of("colour", "réd\n"),
                retry("t"),
                RECENTLY + 5_000,
                RECENTLY + 9_000);
        assertThat(store.add(request)).isTrue();

        assertThat(store.find(Provider.ALIBABA, request.id())).contains(request);
        assertThat(store.findByToken(Provider.ALIBABA, owner, "t")).contains(request);
        assertThat(store.find(Provider.OCI, request.id())).isEmpty();
        assertThat(store.findByToken(Provider.OCI, owner, "t")).isEmpty();
        assertThat(store.findByToken(Provider.ALIBABA, "elsewhere", "t")).isEmpty();
    }

    @Test
    void aRetryTokenIsAcceptedOnce() {
        assertThat(store.add(request("a", retry("t"), RECENTLY + 1_000))).isTrue();
        assertThat(store.add(request("b", retry("t"), RECENTLY + 1_000))).isFalse();
        assertThat(store.add(request("c", retry("other"), RECENTLY + 1_000))).isTrue();
        assertThat(store.add(request("d", null, RECENTLY + 1_000))).isTrue();
        assertThat(store.add(request("e", null, RECENTLY + 1_000))).isTrue();

        assertThat(store.find(Provider.OCI, id("b"))).isEmpty();
    }

    @Test
    void aRetryTokenIsAcceptedOnceFromConcurrentRequests() {
        List<CompletableFuture<Boolean>> added = IntStream.range(0, 8)
                .mapToObj(i -> Background.call(() -> store.add(request("n" + i, retry("t"), RECENTLY + 1_000))))
                .toList();
        assertThat(added).extracting(CompletableFuture::join).containsOnlyOnce(true);
    }

    @Test
    void aSpentRetryTokenCannotBeUsedAgain() {
        store.add(request("a", retry("t"), RECENTLY + 1_000));
        store.add(request("b", null, RECENTLY + 1_000));

        store.invalidateToken(Provider.OCI, id("a"));
        store.invalidateToken(Provider.OCI, id("b"));

        assertThat(store.findByToken(Provider.OCI, owner, "t").orElseThrow().retry())
                .isEqualTo(new Retry(owner, "t", Retry.INVALIDATED));
        assertThat(store.find(Provider.OCI, id("b")).orElseThrow().retry()).isNull();
        assertThat(store.add(request("c", retry("t"), RECENTLY + 1_000))).isFalse();
    }

    @Test
    void workRequestsAreListedInPagesNewestFirst() {
        for (String name : List.of("a", "b", "c", "d", "e")) {
            store.add(request(
                    name,
                    null,
                    name.equals("e") ? RECENTLY + 9_000 : RECENTLY + 7_000)); // all but one are of the same age
        }
        store.add(new WorkRequest(
                id("x"), Provider.OCI, "1", "PAINT", "another", Map.of(), null, RECENTLY + 8_000, RECENTLY + 8_000));

        List<String> seen = new ArrayList<>();
        Position after = null;
        List<WorkRequest> page;
        do {
            page = store.list(new WorkRequestListing(Provider.OCI, "1", owner, after, 2));
            page.forEach(request -> seen.add(request.id()));
            WorkRequest last = page.isEmpty() ? null : page.get(page.size() - 1);
            after = last == null ? null : new Position(last.acceptedAt(), last.id());
        } while (!page.isEmpty());

        assertThat(seen)
                .hasSize(5)
                .startsWith(id("e"))
                .containsExactlyInAnyOrder(id("a"), id("b"), id("c"), id("d"), id("e"));
        assertThat(store.list(new WorkRequestListing(Provider.ALIBABA, "1", owner, null, 2)))
                .isEmpty();
    }

    /** It would remove the work requests of other tests. */
    @Test
    @UsesExclusiveServer
    void retryTokensAreRemovedBeforeTheirWorkRequests() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        WorkRequestService own = server.bean(WorkRequestService.class);
        own.add(request("old", retry("old"), RECENTLY + 1_000));
        own.add(request("middle", retry("middle"), RECENTLY + 2_000));
        own.add(request("new", retry("new"), RECENTLY + 3_000));

        assertThat(own.deleteOlderThan(RECENTLY + 3_000, RECENTLY + 2_000)).isEqualTo(3);

        assertThat(own.find(Provider.OCI, id("old"))).isEmpty();
        assertThat(own.find(Provider.OCI, id("middle")).orElseThrow().retry()).isNull();
        assertThat(own.findByToken(Provider.OCI, owner, "middle")).isEmpty();
        assertThat(own.findByToken(Provider.OCI, owner, "new")).isPresent();
        assertThat(own.deleteOlderThan(RECENTLY + 3_000, RECENTLY + 2_000)).isZero();
    }

    private WorkRequest request(String name, @Nullable Retry retry, long acceptedAt) {
        return new WorkRequest(id(name), Provider.OCI, "1", "PAINT", owner, Map.of(), retry, acceptedAt, acceptedAt);
    }

    private Retry retry(String token) {
        return new Retry(owner, token, "fingerprint");
    }

    private String id(String name) {
        return "work-" + number + "-" + name;
    }
}
