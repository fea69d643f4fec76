package dev.polyqueue.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.polyqueue.testing.LogCapture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs alone, because servers of other tests in this process write to the same log. */
@Isolated
class RefusalLogTest {

    @RegisterExtension
    final LogCapture log = new LogCapture(RefusalLog.class);

    private long now = TimeUnit.HOURS.toNanos(1);
    private final RefusalLog refusals = new RefusalLog("sqs", () -> now);

    @Test
    void refusedRequestsAreLoggedOnceAMinuteWithTheirCountAndTheLatestReason() {
        for (int i = 0; i < 61; i++) {
            refusals.refused(
                    "SendMessage", "10.0.0." + i, null, "The signature does not match.\nThe string to sign is ...");
            now += TimeUnit.SECONDS.toNanos(1);
        }

        assertThat(log.events())
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "Rejected a request from 10.0.0.0 to sqs (action SendMessage): The signature does not match.",
                        "Rejected a request from 10.0.0.60 to sqs (action SendMessage): The signature does not match."
                                + " (and 59 more since this was last logged)");
    }

    @Test
    void aBusyKeyHidesNoOtherButManyKeysDoNotFloodTheLog() {
        for (int i = 0; i < 1_000; i++) {
            refusals.refused("SendMessage", "10.0.0.1", "BUSY", "Denied");
            refusals.refused("SendMessage", "10.0.0.1", "KEY" + i, "Denied");
        }

        assertThat(log.lines())
                .hasSize(20)
                .startsWith(
                        "WARN Rejected a request from 10.0.0.1 with key BUSY to sqs (action SendMessage): Denied",
                        "WARN Rejected a request from 10.0.0.1 with key KEY0 to sqs (action SendMessage): Denied");
    }

    @Test
    void longReasonsAreCut() {
        refusals.refused("unknown", "10.0.0.1", null, "x".repeat(50_000));

        assertThat(log.events().get(0).getFormattedMessage())
                .hasSizeLessThan(400)
                .contains(": xxx");
    }
}
