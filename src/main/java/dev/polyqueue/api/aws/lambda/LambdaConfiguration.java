package dev.polyqueue.api.aws.lambda;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Configuration;

/** Binds the settings of Lambda. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LambdaSettings.class)
class LambdaConfiguration {}
