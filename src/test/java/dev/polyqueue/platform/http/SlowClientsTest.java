package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.MemoryBudget;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** Errors, metrics and responses to changes are never throttled, so unread responses can exceed the budget. */
class SlowClientsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final MemoryBudget budget = new MemoryBudget(MemoryBudget.MIN_BYTES);
    private final ClientLimits limits = ClientLimits.of(new ConnectionLimits(100), TIMEOUT, budget);
    private final SlowClients clients = new SlowClients(100, TIMEOUT, budget);

    @Test
    void onlyTheOldestUnreadResponsesAreClosedWhenTheyExceedTheBudget() {
        Exchange upload = waiting(0);
        Exchange first = waiting(budget.limit() / 2);
        Exchange second = waiting(budget.limit() / 2);
        assertThat(List.of(upload, first, second)).noneMatch(Exchange::isCut);

        Exchange third = waiting(1);

        assertThat(List.of(upload, first, second, third))
                .filteredOn(Exchange::isCut)
                .containsExactly(first);
    }

    @Test
    void aResponseThatWasReadNoLongerCounts() {
        Exchange unread = waiting(budget.limit() / 2);
        clients.remove(waiting(budget.limit() / 2));

        waiting(budget.limit() / 2);

        assertThat(unread.isCut()).isFalse();
    }

    private Exchange waiting(long responseBytes) {
        Exchange exchange = new Exchange(new MockHttpServletRequest(), new MockHttpServletResponse(), limits, null);
        clients.add(exchange, responseBytes);
        return exchange;
    }
}
