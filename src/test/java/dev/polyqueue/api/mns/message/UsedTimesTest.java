package dev.polyqueue.api.mns.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UsedTimesTest {

    @Test
    void noTimeIsChosenTwiceAndTheNoteStaysShort() {
        Random random = new Random(1);
        Set<Long> chosen = new HashSet<>();
        byte[] note = {};
        long now = 0;

        for (int i = 0; i < 2_000; i++) {
            now += random.nextInt(3) == 0 ? random.nextInt(1_001) : 0;
            UsedTimes used = new UsedTimes(note);
            long time = used.nextUnused(now + 1_000L * (1 + random.nextInt(60)));
            assertThat(chosen.add(time)).isTrue();
            used.add(time, now);
            note = used.pack();
            assertThat(note).hasSizeLessThan(256);
        }
    }

    @Test
    void onlyAUsedTimeIsShifted() {
        UsedTimes used = new UsedTimes(new byte[0]);
        used.add(1_000, 0);
        used.add(1_001, 0);
        used.add(3_000, 0);

        assertThat(used.nextUnused(1_000)).isEqualTo(1_002);
        assertThat(used.nextUnused(2_000)).isEqualTo(2_000);
    }
}
