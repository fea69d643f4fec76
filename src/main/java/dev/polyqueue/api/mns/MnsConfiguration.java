package dev.polyqueue.api.mns;

import dev.polyqueue.engine.account.AccountAttributesService;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.ReceiptHandles;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.Publisher;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.platform.DialectUrl;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.ErrorFormat;
import dev.polyqueue.platform.web.FaultInjector;
import dev.polyqueue.platform.web.HttpApi;
import dev.polyqueue.platform.web.RequestObserver;
import java.time.InstantSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the MNS dialect. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MnsSettings.class)
public class MnsConfiguration {

    private static final String ROUTES = "mnsRoutes";
    /** The bean that delivers the messages of topics. */
    public static final String PUSH_SENDER = "mnsPushSender";

    @Bean(ROUTES)
    Routes routes(
            QueueService queues,
            MessageService messages,
            TopicService topics,
            Publisher publisher,
            AccountAttributesService accounts,
            ReceiptHandles receipts,
            Clocks clocks,
            @Qualifier(PUSH_SENDER) PushSender pushSender,
            MnsSettings settings) {
        return new Routes(queues, messages, topics, publisher, accounts, receipts, clocks, pushSender, settings);
    }

    @Bean
    ErrorFormat mnsErrorShape(MnsSettings settings) {
        return new MnsErrorFormat(settings);
    }

    @Bean
    DialectUrl mnsUrl() {
        return new DialectUrl("MNS", "");
    }

    @Bean
    ApiDescription mnsDescription(BeanFactory beans, MnsSettings settings, @Qualifier(MnsKeys.BEAN) Keys<String> keys) {
        return new MnsDescription(settings, keys, () -> beans.getBean(ROUTES, Routes.class));
    }

    @Bean
    RequestObserver mnsObserver() {
        return new RequestObserver("mns");
    }

    @Bean
    HttpApi mns(
            BeanFactory beans,
            InstantSource wallClock,
            MnsSettings settings,
            @Qualifier(MnsKeys.BEAN) Keys<String> keys,
            @Qualifier("mnsObserver") RequestObserver observer,
            FaultInjector faults) {
        return new MnsEndpoint(
                () -> beans.getBean(ROUTES, Routes.class),
                settings,
                new Signatures(keys, wallClock, settings.clockSkewCheck()),
                observer,
                faults);
    }
}
