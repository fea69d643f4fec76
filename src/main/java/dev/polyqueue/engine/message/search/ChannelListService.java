package dev.polyqueue.engine.message.search;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.search.ChannelListRepository.Listing;
import dev.polyqueue.engine.message.search.ChannelListRepository.Page;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.List;
import java.util.Map;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Lists the channels of a standard queue by reading its messages. For a large consumer group, that is paced like a
 * {@linkplain CountCache count}. In between, it reads one message of each bucket, and looks by name for the channels
 * that the full read has found sharing one.
 */
@Service
class ChannelListService {

    private static final int MAX_GROUPS = 10_000;

    /** @param validUntil a value of {@link System#nanoTime} */
    private record LargeGroup(List<Channel> sharing, long validUntil) {}

    private final ChannelListRepository repository;

    private final Map<Integer, LargeGroup> large = Caffeine.newBuilder()
            .maximumSize(MAX_GROUPS)
            .executor(Runnable::run)
            .<Integer, LargeGroup>build()
            .asMap();

    ChannelListService(ChannelListRepository repository) {
        this.repository = repository;
    }

    @EventListener(DatabaseReplacedEvent.class)
    void clear() {
        large.clear();
    }

    @Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    List<String> list(Page page) {
        long startedAt = System.nanoTime();
        LargeGroup known = large.get(page.consumerGroupId());
        if (known != null && !takeTurnToReadAll(page.consumerGroupId(), known, startedAt)) {
            return repository.readFirst(page, known.sharing());
        }
        Listing listing = repository.readAll(page, CountCache.LARGE_GROUP);
        if (listing.large()) {
            long validUntil = CountCache.COUNT_PACING.nextRunAt(startedAt, System.nanoTime());
            large.put(page.consumerGroupId(), new LargeGroup(listing.sharing(), validUntil));
        } else {
            large.remove(page.consumerGroupId());
        }
        return listing.page();
    }

    /** Only one request at a time reads a large group again, so that they do not fill the read pool. */
    private boolean takeTurnToReadAll(int consumerGroupId, LargeGroup known, long now) {
        long timeout = now + SECONDS.toNanos(DatabaseTimeouts.WHOLE_QUEUE_SECONDS);
        return now - known.validUntil() >= 0
                && large.replace(consumerGroupId, known, new LargeGroup(known.sharing(), timeout));
    }
}
