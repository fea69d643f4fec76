package dev.polyqueue.engine.account;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queues;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.TopicCache;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.dao.DataIntegrityViolationException;

/**
 * Deletes, keeps and restores everything that an account owns. This node shows a change at once, and moves or ends the waiting
 * receives. Calls block for several database round trips.
 */
public final class Accounts {

    /** A change of a whole account can collide with another one, or with the creation of a queue or topic. */
    private static final RetryTemplate ON_COLLISION = new RetryTemplate(RetryPolicy.builder()
            .includes(DataIntegrityViolationException.class)
            .maxRetries(4)
            .delay(Duration.ZERO)
            .build());

    private final AccountContents contents;
    private final Queues queues;
    private final TopicCache topics;
    private final Clocks clocks;

    public Accounts(AccountContents contents, Queues queues, TopicCache topics, Clocks clocks) {
        this.contents = contents;
        this.queues = queues;
        this.topics = topics;
        this.clocks = clocks;
    }

    /** Deletes everything; returns the number of queues. */
    public int delete(String account) {
        List<Queue> before = queues.ofAccount(account);
        ON_COLLISION.invoke(() -> contents.delete(account));
        topics.refresh();
        queues.replaced(before, List.of());
        return before.size();
    }

    /** Keeps the queues with their messages, and the topics with their subscriptions, for {@link #restore}. */
    public Snapshot keep(String account, String name) {
        return ON_COLLISION.invoke(() -> contents.keep(account, name, clocks.now(account)));
    }

    /** Restores what was kept under a name, any number of times; empty if there is nothing. */
    public Optional<Snapshot> restore(String account, String name) {
        List<Queue> before = queues.ofAccount(account);
        Optional<Snapshot> restored = ON_COLLISION.invoke(() -> contents.restore(account, name, clocks.now(account)));
        if (restored.isPresent()) {
            topics.refresh();
            queues.replaced(before, queues.ofAccount(account));
        }
        return restored;
    }
}
