package dev.polyqueue.cache;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.Test;

class TrainingRequestsIT {

    private final String url = TestServer.shared().url();

    @Test
    void everyRequestSucceeds() {
        assertThatNoException().isThrownBy(() -> TrainingRequests.send(url));
    }

    @Test
    void aFailedRequestEndsTheTraining() {
        assertThatIOException()
                .isThrownBy(() -> TrainingRequests.send(url + "/_polyqueue/missing"))
                .withMessageContaining("failed with status 4");
    }
}
