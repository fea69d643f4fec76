package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Records the engine's message events. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class HistoryConfiguration {

    @Bean
    History history(PolyqueueSettings settings) {
        return new History(settings.historyBytes());
    }

    @Bean
    EventRecorder eventRecorder(History history, ClockRegistry clocks, FaultRegistry faults) {
        return new EventRecorder(history, clocks, new ReceiveTracker(clocks, faults::hasInterferedSince));
    }

    @Bean
    PollHistory pollHistory(ObjectProvider<ReceiverRegistry> receivers) {
        return new PollHistory(receivers::getObject);
    }
}
