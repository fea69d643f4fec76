package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.Claim;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.standard.StandardMessages;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.citus.Distribution;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class MessageWriterConfiguration {

    /** The writer, which collects concurrent jobs into batches and runs each batch in {@link MessageBatchService}. */
    @Bean
    BatchExecutor<MessageJob<?>> messageWriter(MessageBatchService service, DatabaseTimeouts timeouts, Distribution distribution, @Value("${polyqueue.database.writers:1}") int writers) {
        return new BatchExecutor<>(
                "writer",
                writers,
                timeouts,
                distribution::isReachable,
                batch -> distribution.onAnyNode(() -> service.execute(batch)));
    }
}
