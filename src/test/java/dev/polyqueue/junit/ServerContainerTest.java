package dev.polyqueue.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.testcontainers.PolyqueueContainer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.containers.output.OutputFrame.OutputType;

/** Needs no Docker, and starts no container. */
class ServerContainerTest {

    @Test
    void aContainerIsNotLenient() {
        assertThat(new PolyqueueContainer().getEnvMap()).containsEntry("POLYQUEUE_AWS_LENIENT", "false");
    }

    @Test
    void aRefusedSettingIsQuoted() {
        PolyqueueContainer container = mock();
        when(container.withLogConsumer(any())).then(call -> {
            Consumer<OutputFrame> log = call.getArgument(0);
            log.accept(new OutputFrame(OutputType.STDOUT, "ERROR Cannot start. Unknown setting".getBytes(UTF_8)));
            return container;
        });

        assertThatThrownBy(() -> ServerContainer.startOrFail(container)).hasMessageContaining("Unknown setting");
    }
}
