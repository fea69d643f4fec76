package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.DeliveryStore;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.time.Clocks;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.util.function.SingletonSupplier;

/** Adds faults to the engine and the queue APIs. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class FaultConfiguration {

    @Bean
    Faults faults(ObjectProvider<ApiNames> apis, ObjectProvider<Receivers> receivers) {
        return new Faults(
                SingletonSupplier.of(apis::getObject),
                () -> receivers.getObject().endAbandonedWaits());
    }

    @Bean
    Duplicates duplicates(Clocks clocks) {
        return new Duplicates(clocks);
    }

    /** Wraps the engine's message store. */
    @Bean
    @Primary
    DeliveryStore faultyDeliveryStore(
            @Qualifier("databaseMessageStore") DeliveryStore store,
            Faults faults,
            Duplicates duplicates,
            Clocks clocks,
            ObjectProvider<Receivers> receivers) {
        return new FaultyDeliveryStore(store, faults, duplicates, clocks, receivers::getObject);
    }
}
