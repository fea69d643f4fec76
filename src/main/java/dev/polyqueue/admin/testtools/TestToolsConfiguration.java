package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ApiNames;
import org.springframework.util.function.SingletonSupplier;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.MessageStore;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/** What the test tools add to the engine and the queue APIs. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class TestToolsConfiguration {

    /** Where all requests of the test tools are. */
    static final String PATH = "/_polyqueue";

    @Bean
    History history(PolyqueueSettings settings) {
        return new History(settings.historyBytes());
    }

    @Bean
    EventRecorder eventRecorder(History history, Clocks clocks) {
        return new EventRecorder(history, clocks);
    }

    @Bean
    Faults faults(ObjectProvider<ApiNames> apis, ObjectProvider<Receivers> receivers) {
        return new Faults(
                SingletonSupplier.of(apis::getObject),
                () -> receivers.getObject().endAbandonedWaits());
    }

    @Bean
    RequestJournal requestJournal(
            History history, Faults faults, Clocks clocks, ObjectProvider<ApiNames> apis, PolyqueueSettings settings) {
        return new RequestJournal(
                history, faults, clocks, SingletonSupplier.of(apis::getObject), settings.journalBytes());
    }

    @Bean
    Duplicates duplicates(Clocks clocks) {
        return new Duplicates(clocks);
    }

    /** What the engine keeps messages in. */
    @Bean
    @Primary
    MessageStore faultyMessageStore(
            @Qualifier("messageStore") MessageStore store,
            Faults faults,
            Duplicates duplicates,
            Clocks clocks,
            ObjectProvider<Receivers> receivers) {
        return new FaultyMessageStore(store, faults, duplicates, clocks, receivers::getObject);
    }

    /** What the engine reports to. */
    @Bean
    @Primary
    MessageObserver messageObserver(@Qualifier("eventCounts") MessageObserver eventCounts, EventRecorder recorder) {
        return new MessageObservers(eventCounts, recorder);
    }
}
