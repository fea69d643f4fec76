package dev.polyqueue.api.mns;

import dev.polyqueue.api.mns.xml.RequestReader;
import jakarta.validation.Validator;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of MNS that component scanning does not find. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MnsSettings.class)
class MnsConfiguration {

    @Bean
    RequestReader mnsRequestReader(Validator validator, MnsSettings settings) {
        return new RequestReader(validator, settings.strictRetention());
    }
}
