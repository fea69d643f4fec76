package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.openapi.ApiDocument;
import dev.polyqueue.platform.AccountWarnings;
import dev.polyqueue.platform.PoolThreadFactory;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springdoc.core.models.GroupedOpenApi;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Beans shared by all test tools. Constructors select an executor by their parameter's name. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class TestToolsConfiguration {

    private static final int ACCOUNT_THREADS = 2;
    private static final int CHECK_THREADS = 8;

    @Bean
    WebMvcConfigurer testToolsWebMvc() {
        return new WebMvcConfigurer() {

            /** Disables the asynchronous request timeout, because each request specifies its own wait. */
            @Override
            public void configureAsyncSupport(AsyncSupportConfigurer async) {
                async.setDefaultTimeout(Long.MAX_VALUE); // not 0, see TomcatCustomizer
            }
        };
    }

    /** Completes waiting requests. Its tasks never wait for a client or for each other. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService testToolsExecutor() {
        return Executors.newFixedThreadPool(CHECK_THREADS, new PoolThreadFactory("test-tools"));
    }

    /** Runs blocking database calls. It has few threads, so that many parallel tests do not slow down other clients. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService accountExecutor() {
        return Executors.newFixedThreadPool(ACCOUNT_THREADS, new PoolThreadFactory("test-accounts"));
    }

    @Bean
    AccountState warningsState(AccountWarnings warnings) {
        return warnings::remove;
    }

    @Bean
    GroupedOpenApi testToolsDocument() {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(TestAccounts.class);
        return ApiDocument.TEST_TOOLS.generatedFrom(getClass().getPackageName()).build();
    }
}
