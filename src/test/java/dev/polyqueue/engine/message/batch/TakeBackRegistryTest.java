package dev.polyqueue.engine.message.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.VisibilityChange;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class TakeBackRegistryTest {

    /** Adding needs no statements. */
    private final TakeBackRegistry owed = new TakeBackRegistry(null, null, null);

    @Test
    void whatIsOwedHasABound() {
        assertThat(owed.add(takeBack(TakeBackRegistry.MAX_MESSAGES - 100))).isTrue();
        assertThat(owed.add(takeBack(101))).isFalse();
        assertThat(owed.add(takeBack(100))).isTrue();
        assertThat(owed.add(takeBack(1))).isFalse();
    }

    private static TakeBack takeBack(int messages) {
        VisibilityChange change = VisibilityChange.takeBack(new Receipt(1, 1, 0, 1, 1, 1, 1, 1, null));
        return new TakeBack(null, Collections.nCopies(messages, change), ReceiptRule.ONCE, settled -> {});
    }
}
