package dev.polyqueue.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.StoreUnavailableException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CachedCopiesTest {

    private final RuntimeException refusal = new IllegalArgumentException("refused");
    private int attempts;
    private int reads;

    private String request(boolean isCurrent, @Nullable RuntimeException failure) throws Exception {
        return CachedCopies.repeatIfOutdated(() -> {
            attempts++;
            for (int use = 0; use < 2; use++) {
                CachedCopies.used("queue", () -> {
                    reads++;
                    return isCurrent;
                });
            }
            if (failure != null) {
                throw failure;
            }
            return "accepted";
        });
    }

    @Test
    void anAcceptedRequestReadsNothing() throws Exception {
        assertThat(request(false, null)).isEqualTo("accepted");
        assertThat(reads).isZero();
    }

    @Test
    void aRefusalByACurrentCopyCostsOneReadAndStands() {
        assertThatThrownBy(() -> request(true, refusal)).isSameAs(refusal);
        assertThat(reads).isOne();
        assertThat(attempts).isOne();
    }

    @Test
    void aCopyThatKeepsChangingEndsInTheRequestsOwnRefusal() {
        assertThatThrownBy(() -> request(false, refusal)).isSameAs(refusal);
        assertThat(attempts).isEqualTo(4);
    }

    @Test
    void aRequestWhoseOutcomeIsUnknownIsNotRepeated() {
        assertThatThrownBy(() -> request(false, StoreUnavailableException.timedOut()))
                .isInstanceOf(StoreUnavailableException.class);
        assertThat(attempts).isOne();
    }
}
