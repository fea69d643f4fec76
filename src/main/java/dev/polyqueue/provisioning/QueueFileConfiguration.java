package dev.polyqueue.provisioning;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Configuration;

/** Enables the settings of this package. {@link QueueFiles} registers its beans, and only if there are queue files. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(QueueFileSettings.class)
public class QueueFileConfiguration {}
