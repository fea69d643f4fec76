package dev.polyqueue.admin.testtools;

import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.MessageStore;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.FaultInjector;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** What the test tools add to the server itself. Their requests are served by {@link TestToolsServlets}. */
@Configuration(proxyBeanMethods = false)
public class TestToolsConfiguration {

    /** Where all requests of the test tools are. */
    static final String PATH = "/_polyqueue";


    @Bean
    @Conditional(Enabled.class)
    History history(Clocks clocks, PolyqueueSettings settings) {
        return new History(clocks, settings.historyBytes());
    }

    @Bean
    @Conditional(Enabled.class)
    Faults faults() {
        return new Faults();
    }


    /** What the engine keeps messages in. */
    @Bean
    @Primary
    @Conditional(Enabled.class)
    MessageStore faultyMessageStore(
            @Qualifier("messageStore") MessageStore store,
            Faults faults,
            Clocks clocks,
            ObjectProvider<Receivers> receivers) {
        return new FaultyMessageStore(store, faults, clocks, receivers::getObject);
    }

    /** What the engine reports to. */
    @Bean
    @Primary
    MessageObserver messageObserver(
            @Qualifier("eventCounts") MessageObserver eventCounts, ObjectProvider<History> history) {
        History recording = history.getIfAvailable();
        return recording == null ? eventCounts : new MessageObservers(eventCounts, recording);
    }

    /** Whether the test tools are on. */
    static final class Enabled implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return PolyqueueSettings.of(context.getEnvironment()).hasTestTools();
        }
    }
}
