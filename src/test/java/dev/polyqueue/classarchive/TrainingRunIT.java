package dev.polyqueue.classarchive;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.polyqueue.testing.TestServer;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** If one of these training runs fails, all starts of the server are slower, and nobody notices. */
class TrainingRunIT {

    private final TrainingRun run =
            new TrainingRun(URI.create(TestServer.shared().url()));

    @Test
    void theTrainingRunForTheClassArchiveWorksWithSqs() {
        assertThatCode(run::callSqs).doesNotThrowAnyException();
    }

    @Test
    void theTrainingRunForTheClassArchiveWorksWithOciQueue() {
        assertThatCode(run::callOci).doesNotThrowAnyException();
    }

    @Test
    void theTrainingRunForTheClassArchiveWorksWithMns() {
        assertThatCode(run::callMns).doesNotThrowAnyException();
    }
}
