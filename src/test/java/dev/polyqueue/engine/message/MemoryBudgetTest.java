package dev.polyqueue.engine.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private static final int MIB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(32 * MIB);

    @Test
    void requestsLeaveRoomToStoreThemAndToReceive() {
        int admitted = 0;
        while (budget.tryReserveForRequest(MIB).isPresent()) {
            admitted++;
        }

        assertThat(admitted).isEqualTo(16);
        assertThat(budget.reserveForClaims().bytes()).isGreaterThan(MIB);
        assertThat(budget.tryReserve(MIB)).isPresent();
    }

    @Test
    void unreadResponsesLeaveRoomForSmallMessagesHoweverTheyAreEscaped() {
        for (long read = budget.readable(); read >= MIB; read = budget.readable()) {
            budget.reserve(read * MemoryBudget.MAX_EXPANSION);
        }

        assertThat(budget.tryReserveForRequest(MIB)).isEmpty();
        assertThat(budget.tryReserve(1_000)).isPresent();
        assertThat(budget.readable()).isGreaterThan(1_000);
    }

    @Test
    void nothingIsReservedOnceTheBudgetIsUsedUp() {
        budget.reserve(budget.limit());

        assertThat(budget.tryReserve(1)).isEmpty();
        assertThat(budget.readable()).isZero();
        assertThat(budget.used()).isEqualTo(budget.limit());
    }

    @Test
    void theSmallestBudgetServesTheLargestMessageInTheLargestRequest() {
        MemoryBudget smallest = new MemoryBudget(MemoryBudget.MIN_BYTES);

        try (Reservation request = smallest.tryReserveForRequest(16 * MIB).orElseThrow();
                Reservation send = smallest.tryReserve(MIB).orElseThrow()) {
            assertThat(smallest.used()).isEqualTo(request.bytes() + send.bytes());
            assertThat(smallest.tryReserveForRequest(16 * MIB)).isEmpty();
        }
        assertThat(smallest.reserveForClaims().bytes()).isGreaterThan(MIB);
    }
}
