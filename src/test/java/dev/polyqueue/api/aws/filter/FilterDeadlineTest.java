package dev.polyqueue.api.aws.filter;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.testing.Patience;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FilterDeadlineTest {

    private static final Duration TIMEOUT = Duration.ofMillis(100);

    private final FilterDeadline deadline = new FilterDeadline(TIMEOUT);

    @Test
    void onlyTheTimeThatTheThreadRunsCounts() {
        Deadline giveUp = Deadline.after(Patience.TIMEOUT);
        assertThatNoException().isThrownBy(() -> {
            for (int pause = 0; pause < 3; pause++) {
                deadline.check();
                Deadline.after(TIMEOUT).await(); // as if other programs had the processor
            }
        });

        assertThatThrownBy(() -> {
                    while (!giveUp.hasPassed()) {
                        deadline.check();
                    }
                })
                .isInstanceOf(FilterDeadline.ExceededException.class);
        assertThatThrownBy(deadline::check).isInstanceOf(FilterDeadline.ExceededException.class);
    }
}
