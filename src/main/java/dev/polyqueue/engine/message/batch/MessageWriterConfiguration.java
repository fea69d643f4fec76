package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.message.MessageWriter;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class MessageWriterConfiguration {

    /** The writer, which collects concurrent jobs into batches and runs each batch in {@link MessageBatchService}. */
    @Bean
    BatchExecutor<MessageJob<?>> messageWriter(
            MessageBatchService service,
            DatabaseTimeouts timeouts,
            Distribution distribution,
            @Value("${polyqueue.database.writers:1}") int writers) {
        return new BatchExecutor<>(
                "writer",
                writers,
                timeouts,
                distribution::isReachable,
                batch -> distribution.onAnyNode(() -> service.execute(batch)));
    }

    @Bean
    MessageWriter statementWriter(BatchExecutor<MessageJob<?>> executor) {
        return (queueId, statements) -> {
            CallbackJob<Integer> job = new CallbackJob<>(queueId, self -> statements.getAsInt());
            executor.submit(job);
            return job.future();
        };
    }
}
