package dev.polyqueue.api.aws.lambda.poll;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.MemoryBudget;
import java.net.URI;
import org.junit.jupiter.api.Test;

class EventMemoryTest {

    private static final long MIB = 1 << 20;

    private final EventMemory memory = new EventMemory(new MemoryBudget(32 * MIB));

    @Test
    void beyondTheLimitEachUrlGetsOneMessageUntilTheReserveIsUsedUp() {
        memory.reserve(url(0), 16 * MIB);
        memory.reserve(url(1), 16 * MIB);
        memory.reserve(url(2), MIB);

        for (int i = 3; i < 18; i++) {
            assertThat(memory.room(url(i))).isOne();
            memory.reserve(url(i), MIB);
            assertThat(memory.room(url(i))).isZero();
        }

        assertThat(memory.room(url(18))).isZero();
    }

    private static URI url(int number) {
        return URI.create("http://host" + number);
    }
}
