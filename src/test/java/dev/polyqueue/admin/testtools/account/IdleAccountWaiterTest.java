package dev.polyqueue.admin.testtools.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleAccountWaiterTest {

    @ParameterizedTest
    @CsvSource({"0, 0, 0, 0", "2, 0, 0, 2", "0, 1, 0, 1", "0, 0, 1, 1"})
    void noWorkIsLeftOnlyIfTwoCountsFindNoneAndNothingWasDelivered(long first, long second, long delivered, long left) {
        Iterator<Long> counts = List.of(first, second).iterator();
        Iterator<Long> deliveries = List.of(7L, 7 + delivered).iterator();

        assertThat(IdleAccountWaiter.confirmingZero(counts::next, deliveries::next))
                .isEqualTo(left);
    }
}
