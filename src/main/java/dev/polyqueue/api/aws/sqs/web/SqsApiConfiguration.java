package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.sqs.SqsSettings;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiDetector;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** The beans that recognize SQS requests and route them to their controller methods. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AwsSettings.class, SqsSettings.class})
class SqsApiConfiguration {

    @Bean
    AwsActionHandlerMapping sqsHandlerMapping() {
        return new AwsActionHandlerMapping(Api.SQS);
    }

    @Bean
    @Order(ApiDetector.OTHER_AWS_SERVICES)
    ApiDetector otherAwsServicesDetector(AwsSettings settings) {
        return request -> OtherServiceCall.detect(request, settings);
    }

    @Bean
    @Order(ApiDetector.SQS_JSON)
    ApiDetector sqsJsonDetector(AwsSettings settings) {
        return request -> SqsJsonCall.detect(request, settings);
    }

    @Bean
    @Order(ApiDetector.SQS_PEEK)
    ApiDetector sqsPeekDetector(AwsSettings settings) {
        return request -> SqsPeekCall.detect(request, settings);
    }

    @Bean
    @Order(ApiDetector.SQS_QUERY)
    ApiDetector sqsQueryDetector(AwsSettings settings) {
        return request -> SqsQueryCall.detect(request, settings);
    }
}
