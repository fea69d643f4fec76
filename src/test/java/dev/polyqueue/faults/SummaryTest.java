package dev.polyqueue.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryTest {

    private final Script script = new Script(QueueType.SQS_STANDARD);

    @Test
    void aFaultHitsARequestThatIsInProgress() {
        script.fault(5, 60, 1);
        script.send(4, 6, Outcome.ACKNOWLEDGED, "a");
        assertThat(summary().faultsThatHitNothing()).doesNotContain(Fault.PAUSE).contains(Fault.KILL);
    }

    @Test
    void emptyReceivesAndLaterRequestsAreNotHit() {
        script.fault(5, 60, 1);
        script.receiveBatch(1, 2, 10);
        script.send(6, 7, Outcome.ACKNOWLEDGED, "a");
        assertThat(summary().faultsThatHitNothing()).contains(Fault.PAUSE);
    }

    @Test
    void anActionThatOnlyFailedIsNamed() {
        script.send(0, 1, Outcome.ACKNOWLEDGED, "a");
        script.change(4, 5, Outcome.UNKNOWN, script.receive(2, 3, 10, "a"), 0);
        script.consume(6, "a");
        assertThat(summary().actionsThatNeverSucceeded()).containsExactly("CHANGE_VISIBILITY on queue");
    }

    private Summary summary() {
        Summary summary = new Summary(Fault.ON_POSTGRES);
        summary.add(1, script.history(), List.of());
        return summary;
    }
}
