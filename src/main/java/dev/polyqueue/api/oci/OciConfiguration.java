package dev.polyqueue.api.oci;

import dev.polyqueue.engine.database.Transactions;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.ReceiptHandles;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.FaultInjector;
import dev.polyqueue.platform.web.HttpApi;
import dev.polyqueue.platform.web.RequestObserver;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.PublicKey;
import java.time.InstantSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the OCI Queue dialect. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OciSettings.class)
public class OciConfiguration {

    private static final String ROUTES = "ociRoutes";

    @Bean(ROUTES)
    OciRoutes routes(
            QueueService queues,
            MessageService messages,
            WorkRequestService workRequests,
            Transactions transactions,
            ReceiptHandles handles,
            Clocks clocks,
            MeterRegistry meters,
            OciSettings settings) {
        Clock clock = clocks.of(Ocid.account());
        return new OciRoutes(queues, messages, workRequests, transactions, handles, clock, meters, settings);
    }

    @Bean
    FilterLanguage ociFilterLanguage() {
        return new FilterLanguage();
    }

    @Bean
    ApiDescription ociDescription(
            OciSettings settings, @Qualifier(OciKeys.BEAN) Keys<PublicKey> keys, BeanFactory beans) {
        return new OciDescription(settings, keys, () -> beans.getBean(ROUTES, OciRoutes.class));
    }

    @Bean
    RequestObserver ociObserver() {
        return new RequestObserver("oci");
    }

    @Bean
    HttpApi oci(
            BeanFactory beans,
            InstantSource wallClock,
            OciSettings settings,
            @Qualifier(OciKeys.BEAN) Keys<PublicKey> keys,
            @Qualifier("ociObserver") RequestObserver observer,
            FaultInjector faults) {
        return new OciEndpoint(
                () -> beans.getBean(ROUTES, OciRoutes.class), settings, keys, wallClock, observer, faults);
    }
}
