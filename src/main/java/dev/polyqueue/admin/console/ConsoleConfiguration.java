package dev.polyqueue.admin.console;

import dev.polyqueue.platform.web.ApiDescription;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What the console adds to the server itself. Its requests are served by {@link ConsoleServlets}. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ConsoleSettings.class)
public class ConsoleConfiguration {

    @Bean
    ConsoleAccess console(ConsoleSettings settings, ObjectProvider<ApiDescription> apis) {
        return new ConsoleAccess(settings, apis::stream);
    }
}
