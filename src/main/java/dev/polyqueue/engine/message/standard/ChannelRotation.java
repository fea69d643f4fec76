package dev.polyqueue.engine.message.standard;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the buckets from which claims for any channel choose at random. Listing all channels would make a claim slower
 * with each one, so a claim sees only a few, and the next claim sees those that follow. All channels then get the same
 * share, which a random starting point would not give them, because their hashes are unevenly spaced.
 */
final class ChannelRotation {

    /** The number of buckets from which a receiver can choose, if there are that many. */
    private static final int CHOICES = 16;

    private static final int MAX_CONSUMER_GROUPS = 100_000;

    /**
     * @param buckets those with a visible delivery. {@link Buckets#DEFAULT} takes its turn even if it has none
     * @param partial whether other buckets may have one too
     */
    record Turn(List<Integer> buckets, boolean partial) {}

    private final ClaimRepository claims;

    /** The last bucket of each consumer group's latest turn. Any value is correct, so none can be outdated. */
    private final Cache<Integer, Integer> lastBuckets = Caffeine.newBuilder()
            .maximumSize(MAX_CONSUMER_GROUPS)
            .executor(Runnable::run)
            .build();

    ChannelRotation(ClaimRepository claims) {
        this.claims = claims;
    }

    /** Returns the next turn for each request, by identity. */
    Map<ClaimRequest, Turn> next(List<ClaimRequest> requests, Times times) {
        List<ChannelSearch> searches = requests.stream()
                .map(request -> new ChannelSearch(
                        request,
                        times.of(request.queue().account()),
                        lastBuckets.get(request.consumerGroup().id(), _ -> Buckets.DEFAULT),
                        CHOICES + request.limits().length - 1)) // each receiver may empty a channel
                .toList();
        Map<ClaimRequest, Turn> turns = new IdentityHashMap<>();
        claims.visibleChannels(searches).forEach((search, found) -> {
            List<Integer> buckets = withDefault(search, found);
            lastBuckets.put(search.consumerGroupId(), buckets.getLast());
            turns.put(search.request(), new Turn(buckets, found.size() == search.limit()));
        });
        return turns;
    }

    /** Lists all buckets, for a claim that could deliver nothing more from its turn. */
    List<Integer> all(ClaimRequest request, long now) {
        ChannelSearch search = new ChannelSearch(request, now, Buckets.DEFAULT, Integer.MAX_VALUE);
        return withDefault(
                search,
                Objects.requireNonNull(claims.visibleChannels(List.of(search)).get(search)));
    }

    private static List<Integer> withDefault(ChannelSearch search, List<Integer> found) {
        return Stream.concat(found.stream(), Stream.of(Buckets.DEFAULT))
                .sorted(Comparator.comparingLong(search::distanceTo))
                .limit(search.limit())
                .toList();
    }
}
