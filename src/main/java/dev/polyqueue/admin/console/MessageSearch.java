package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the messages of a consumer group that a filter selects, a page at a time. */
@Component
@ConditionalOnConsole
final class MessageSearch {

    static final int MAX_PAGE = 500;

    /** A response is sent after this time even if the search is not over. The client then asks for the rest. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final MessageSearchService search;
    private final Clocks clocks;
    private final ApiNames apis;

    MessageSearch(MessageSearchService search, Clocks clocks, ApiNames apis) {
        this.search = search;
        this.clocks = clocks;
        this.apis = apis;
    }

    /**
     * A page of messages. It may have fewer than asked for, even none, although there are more.
     *
     * @param now the time of the account
     * @param read how many messages were looked at
     * @param next as {@code after}, continues the search; absent at its end
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record MessagePage(
            List<MessageView> messages,
            Instant now,
            int read,
            @Nullable String next) {}

    /** @param after where the previous page has ended; null to begin */
    CompletableFuture<MessagePage> page(
            Queue queue,
            ConsumerGroup consumerGroup,
            MessageFilter filter,
            @Nullable MessagePosition after,
            int limit) {
        return new Search(queue, consumerGroup, filter, limit).continueAfter(after);
    }

    /** Looks for messages in short steps until there are enough or the time is over. */
    private final class Search {

        private final Queue queue;
        private final ConsumerGroup consumerGroup;
        private final MessageFilter filter;
        private final int limit;
        private final long start = System.nanoTime();
        private final List<MessageView> messages = new ArrayList<>();
        private int read;
        private int rejected;

        Search(Queue queue, ConsumerGroup consumerGroup, MessageFilter filter, int limit) {
            this.queue = queue;
            this.consumerGroup = consumerGroup;
            this.filter = filter;
            this.limit = limit;
        }

        CompletableFuture<MessagePage> continueAfter(@Nullable MessagePosition position) {
            // The more of the database's findings do not fit when decoded, the more it is asked for at once.
            int wanted = Math.min(MAX_PAGE, limit - messages.size() + rejected);
            return search.next(queue, consumerGroup, filter.criteria(), position, wanted)
                    .thenComposeAsync(this::add);
        }

        private CompletableFuture<MessagePage> add(SearchPage step) {
            long now = clocks.now(queue.account());
            read += step.read();
            MessagePosition end = step.end();
            int unused = step.messages().size();
            for (FoundMessage found : step.messages()) {
                unused--;
                if (filter.exact().test(found.message())) {
                    messages.add(MessageView.inList(
                            apis.messageId(queue, found.message().id()), found, now, filter));
                } else {
                    rejected++;
                }
                if (messages.size() == limit && unused > 0) {
                    end = step.endAt(found);
                    read -= unused;
                    break;
                }
            }
            boolean over = end == null || messages.size() >= limit || System.nanoTime() - start > MAX_NANOS;
            return over
                    ? CompletableFuture.completedFuture(new MessagePage(
                            messages, Instant.ofEpochMilli(now), read, end == null ? null : MessageView.key(end)))
                    : continueAfter(end);
        }
    }
}
