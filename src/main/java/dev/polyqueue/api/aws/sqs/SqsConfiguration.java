package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.platform.DialectUrl;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.FaultInjector;
import dev.polyqueue.platform.web.HttpApi;
import dev.polyqueue.platform.web.RequestObserver;
import dev.polyqueue.api.aws.sqs.auth.SignatureVerifier;
import dev.polyqueue.api.aws.sqs.auth.SigningSecret;
import java.time.InstantSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The beans of the SQS dialect. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SqsSettings.class)
@Import(Actions.class)
public class SqsConfiguration {

    /** The name that {@code @Import} gives to the bean. */
    private static final String ACTIONS = Actions.class.getName();

    @Bean
    UnreachableQueuesWarning unreachableQueuesWarning(
            SqsSettings settings, QueueService queues, @Qualifier(SqsKeys.BEAN) Keys<SigningSecret> keys) {
        return new UnreachableQueuesWarning(settings, queues, keys);
    }

    @Bean
    DialectUrl sqsUrl() {
        return new DialectUrl("SQS", "");
    }

    @Bean
    ApiDescription sqsDescription(
            BeanFactory beans, SqsSettings settings, @Qualifier(SqsKeys.BEAN) Keys<SigningSecret> keys) {
        return new SqsDescription(settings, keys, () -> beans.getBean(ACTIONS, Actions.class));
    }

    @Bean
    RequestObserver sqsObserver() {
        return new RequestObserver("sqs");
    }

    @Bean
    SqsEndpoint sqsEndpoint(
            BeanFactory beans,
            SqsSettings settings,
            @Qualifier(SqsKeys.BEAN) Keys<SigningSecret> keys,
            InstantSource wallClock,
            FaultInjector faults,
            @Qualifier("sqsObserver") RequestObserver observer) {
        SignatureVerifier signatures = new SignatureVerifier(keys, wallClock, settings::urlOf);
        ActionRunner runner =
                new ActionRunner(() -> beans.getBean(ACTIONS, Actions.class), settings, keys, signatures, faults);
        return new SqsEndpoint(runner, new Cors(settings.corsOrigins()), observer, settings.pathPrefix());
    }

    @Bean
    HttpApi sqsJson(SqsEndpoint endpoint) {
        return endpoint::serveJson;
    }

    @Bean
    HttpApi sqsPeek(SqsEndpoint endpoint) {
        return endpoint::servePeek;
    }

    @Bean
    HttpApi sqsQuery(SqsEndpoint endpoint) {
        return endpoint::serveQuery;
    }
}
