package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class EngineExceptionTest {

    @Test
    void theCauseIsFoundBehindSeveralStagesOfAFuture() {
        QueueNotFoundException missing = new QueueNotFoundException();
        assertThat(EngineException.causeOf(new CompletionException(new CompletionException(missing))))
                .isSameAs(missing);
        assertThat(EngineException.causeOf(missing)).isSameAs(missing);
    }
}
