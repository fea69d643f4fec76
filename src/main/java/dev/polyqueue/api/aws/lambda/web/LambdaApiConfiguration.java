package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiDetector;
import dev.polyqueue.platform.dispatch.ApiHandlerMapping;
import dev.polyqueue.platform.http.BodyFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/** The beans that recognize Lambda requests and route them to their controller methods. */
@Configuration(proxyBeanMethods = false)
class LambdaApiConfiguration {

    @Bean
    ApiHandlerMapping lambdaHandlerMapping() {
        return new ApiHandlerMapping(Api.LAMBDA);
    }

    @Bean
    BodyFilter.Selector zipFilterSelector(AwsSettings settings) {
        return request -> ZipFilter.select(request, settings);
    }

    @Bean
    @Order(ApiDetector.LAMBDA)
    ApiDetector lambdaDetector(AwsSettings settings) {
        return request -> LambdaCall.detect(request, settings);
    }
}
