package dev.polyqueue.admin.testtools.journal;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/** Records the requests to the queue APIs. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class JournalConfiguration {

    @Bean
    RequestJournal requestJournal(
            History history,
            FaultRegistry faults,
            ClockRegistry clocks,
            ObjectProvider<ApiRegistry> apis,
            PolyqueueSettings settings) {
        return new RequestJournal(
                history, faults, clocks, SingletonSupplier.of(apis::getObject), settings.journalBytes());
    }
}
