package dev.polyqueue.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.polyqueue.testcontainers.PolyqueueContainer;
import org.junit.jupiter.api.Test;

/** Needs no Docker, and starts no container. */
class PolyqueueContainerTest {

    @Test
    void aContainerIsNotLenient() {
        assertThat(new PolyqueueContainer().getEnvMap()).containsEntry("POLYQUEUE_AWS_LENIENT", "false");
    }

    @Test
    void aMissingQueueFileIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new PolyqueueContainer().withQueues("missing.yaml"))
                .withMessageContaining("missing.yaml is neither on the class path nor at");
    }
}
