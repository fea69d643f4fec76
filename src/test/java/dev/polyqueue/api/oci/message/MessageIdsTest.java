package dev.polyqueue.api.oci.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageIdsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void serversThatCreateBurstsInOneMillisecondShareNoId(int lowestNumber) {
        SteadyClock clock = mock(SteadyClock.class);
        when(clock.now()).thenReturn(1_800_000_000_000L);

        long[] shown = IntStream.range(lowestNumber, lowestNumber + UniqueIdGenerator.MAX_SERVER_DISTANCE)
                .mapToObj(number -> new UniqueIdGenerator(() -> number, clock))
                .flatMapToLong(ids -> LongStream.generate(ids::next).limit(260))
                .map(MessageIds::toApi)
                .toArray();

        assertThat(LongStream.of(shown).distinct().count()).isEqualTo(shown.length);
        assertThat(LongStream.of(shown).max().orElseThrow()).isLessThan(1L << 53);
    }

    @Test
    void aStoredMessageKeepsItsIdWhateverItsCounter() {
        long stored = 222_000_000_000L << 22 | 3 << 12 | 4_000;
        long shown = 222_000_000_000L << 12 | 4_000 ^ 0b1100_0000_0000;

        assertThat(MessageIds.toApi(stored)).isEqualTo(shown);
        assertThat(MessageIds.toEngine(shown)).contains(stored);
    }
}
