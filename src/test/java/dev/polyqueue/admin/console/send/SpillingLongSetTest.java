package dev.polyqueue.admin.console.send;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpillingLongSetTest {

    @TempDir
    Path directory;

    @Test
    void eachNumberIsNewOnceAcrossTheHeapAndSeveralTables() {
        long[] numbers = LongStream.concat(new Random(1).longs(30_000), LongStream.range(-10_000, 20_000))
                .toArray();
        try (SpillingLongSet set = new SpillingLongSet(100, directory)) {
            assertThat(Arrays.stream(numbers).filter(set::add).count()).isEqualTo(numbers.length);
            assertThat(Arrays.stream(numbers).filter(set::add).count()).isZero();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aClosedSetCreatesNoFile() {
        SpillingLongSet set = new SpillingLongSet(0, directory.resolve("missing"));

        set.close();

        assertThat(set.add(-1)).isFalse();
    }
}
