package dev.polyqueue.api.aws.sns.web;

import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.sns.SnsSettings;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiDetector;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** The beans that recognize SNS and STS requests and route them to their controller methods. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SnsSettings.class)
class SnsApiConfiguration {

    @Bean
    AwsActionHandlerMapping snsHandlerMapping() {
        return new AwsActionHandlerMapping(Api.SNS);
    }

    /**
     * Runs after the MNS detector, since MNS has actions of the same names, and before that of SQS, which takes all
     * remaining requests.
     */
    @Bean
    @Order(ApiDetector.SQS_QUERY - 1)
    ApiDetector snsDetector(AwsSettings settings) {
        return request -> SnsCall.detect(request, settings);
    }
}
