package dev.polyqueue.platform;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Alarms;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.topic.Dispatcher;
import dev.polyqueue.engine.topic.Publisher;
import dev.polyqueue.engine.topic.PushAttempts;
import dev.polyqueue.engine.topic.PushLimits;
import dev.polyqueue.engine.topic.PushObserver;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.PushService;
import dev.polyqueue.engine.topic.TopicCache;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Wires the engine to its store and clock. The imported classes get what their constructors need. */
@Configuration(proxyBeanMethods = false)
@Import({Clocks.class, Alarms.class, Receivers.class, Publisher.class})
public class EngineConfiguration {

    @Bean
    MemoryBudget memoryBudget(PolyqueueSettings settings) {
        return new MemoryBudget(settings.memoryBudgetBytes());
    }

    @Bean
    SteadyClock steadyClock() {
        return new SteadyClock();
    }

    @Bean
    InstantSource wallClock(SteadyClock steady) {
        return steady.wallClock();
    }

    @Bean
    Dispatcher dispatcher(
            PushService store,
            TopicCache topics,
            QueueService queues,
            MessageService messages,
            ObjectProvider<PushSender> pushSenders,
            ObjectProvider<PushLimits> limits,
            PushObserver observer,
            Alarms alarms,
            Clocks clocks) {
        PushAttempts deliveries =
                new PushAttempts(store, queues, messages, pushSenders.stream().toList(), observer, clocks);
        return new Dispatcher(
                store, topics, deliveries, limits.getIfAvailable(() -> PushLimits.DEFAULT), alarms, clocks);
    }
}
