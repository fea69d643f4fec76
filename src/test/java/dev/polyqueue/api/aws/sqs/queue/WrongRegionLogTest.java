package dev.polyqueue.api.aws.sqs.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import dev.polyqueue.api.aws.AwsCall;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.LogCapture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The limits, which a test cannot use up on a shared server. */
class WrongRegionLogTest {

    private static final String ACCOUNT = "109000000003";

    @RegisterExtension
    final LogCapture log = new LogCapture(WrongRegionLog.class);

    private final QueueService queues = mock();
    private final AwsCaller caller = new AwsCaller(mock(AwsCall.class), null, ACCOUNT, "eu-west-1", true, true);
    private WrongRegionLog wrongRegions = create(false);

    @BeforeEach
    void everyQueueExistsElsewhere() {
        when(queues.otherRegionOf(any())).thenReturn(Optional.of("us-east-1"));
    }

    @Test
    void aFloodOfNamesCausesFewLookupsAndFewLines() {
        for (int second = 0; second < 3; second++) {
            for (int i = 0; i < 100; i++) {
                miss("eu-west-1", "queue-" + second + "-" + i);
            }
            wrongRegions.explainMissingQueues();
        }

        verify(queues, times(3 * WrongRegionLog.MAX_LOOKUPS_PER_SECOND)).otherRegionOf(any());
        assertThat(lines()).hasSize(WrongRegionLog.MAX_LINES_PER_MINUTE);
    }

    @Test
    void aClientThatKeepsAskingGetsOneLineAndLeavesRoomForOthers() {
        for (int second = 0; second < 20; second++) {
            for (int i = 0; i < 20; i++) {
                miss("eu-west-1", "polled");
            }
            wrongRegions.explainMissingQueues();
        }
        miss("eu-west-1", "other");
        wrongRegions.explainMissingQueues();

        assertThat(lines()).hasSize(2);
    }

    @Test
    void unsafeTextsNeverReachTheLog() {
        miss("eu-west-1", "forged\nline");
        miss("forged\nline", "orders");
        miss("x".repeat(64), "orders");
        wrongRegions.explainMissingQueues();
        verifyNoInteractions(queues);

        when(queues.otherRegionOf(any())).thenReturn(Optional.of("forged\nline"));
        miss("eu-west-1", "orders");
        wrongRegions.explainMissingQueues();

        assertThat(lines()).isEmpty();
    }

    @Test
    void ifAllRequestsUseOneRegionOnlyTheSettingsCanHelp() {
        wrongRegions = create(true);
        miss("eu-west-1", "orders");
        wrongRegions.explainMissingQueues();

        assertThat(lines()).singleElement().asString().endsWith("POLYQUEUE_AWS_ONE_REGION to false");
    }

    private WrongRegionLog create(boolean oneRegion) {
        return new WrongRegionLog(
                queues, new AwsSettings("eu-west-1", oneRegion, false, ACCOUNT, null, List.of(), "", List.of()));
    }

    private void miss(String region, String name) {
        wrongRegions.recordMissing(new QueueKey(Provider.AWS, ACCOUNT, region, name), caller);
    }

    private List<String> lines() {
        return log.lines().stream().filter(line -> line.contains(ACCOUNT)).toList();
    }
}
