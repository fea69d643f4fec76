package dev.polyqueue.admin.console;

import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.settings.ConsoleSettings;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.database.DatabaseStatistics;
import dev.polyqueue.platform.database.DatabaseStatus;
import dev.polyqueue.platform.metrics.DepthCache;
import dev.polyqueue.platform.metrics.DepthCache.Snapshot;
import dev.polyqueue.platform.metrics.MessageEventCounts;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.platform.web.ApiNames;
import dev.polyqueue.admin.testtools.MessageHistory;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import dev.polyqueue.platform.openapi.ApiDocument;
import org.springdoc.core.models.GroupedOpenApi;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.webjars.WebJarVersionLocator;

/** The controllers of this package, and the files of the console's pages. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnConsole
public class ConsoleServlets {


    @Bean
    WebMvcConfigurer consolePages() {
        return new WebMvcConfigurer() {
            @Override
            public void addResourceHandlers(ResourceHandlerRegistry registry) {
                String preact = Objects.requireNonNull(new WebJarVersionLocator().path("preact", "dist/"));
                registry.addResourceHandler(ConsoleSettings.PAGE + "**")
                        .addResourceLocations(
                                "classpath:/static/console/",
                                "classpath:/openapi/", // for the format of queues
                                "classpath:/META-INF/resources/webjars/" + preact)
                        .setCacheControl(CacheControl.noCache());
            }

            @Override
            public void addViewControllers(ViewControllerRegistry registry) {
                registry.addRedirectViewController("/console", ConsoleSettings.PAGE);
                registry.addViewController(ConsoleSettings.PAGE)
                        .setViewName("forward:" + ConsoleSettings.PAGE + "index.html");
            }

        };
    }



    @Bean
    AboutController aboutController(
            ConsoleSettings console, PolyqueueSettings settings, ApiNames apis, QueueCatalog catalog) {
        return new AboutController(console, settings, apis, catalog);
    }

    @Bean
    ServerController serverController(
            @Value("${spring.application.version}") String version,
            ApplicationContext servlets,
            Receivers receivers,
            MeterRegistry meters,
            DatabaseStatistics database,
            DatabaseStatus status,
            Clock clock) {
        long startedAt = servlets.getStartupDate();
        return new ServerController(version, startedAt, receivers, meters, database, status, clock);
    }

    @Bean
    QueueCatalog queueCatalog(QueueService queues, ApiNames apis) {
        return new QueueCatalog(queues, apis);
    }

    @Bean
    QueueCounts queueCounts(DepthCache depths, MessageEventCounts events) {
        return new QueueCounts(depths, events);
    }

    @Bean
    LastHour lastHour(DepthCache depths, MessageEventCounts events) {
        LastHour lastHour = new LastHour(
                () -> depths.snapshot(Duration.ofSeconds(10)).map(Snapshot::depths),
                events::count,
                System::nanoTime,
                CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
        lastHour.start();
        return lastHour;
    }

    @Bean
    ActivityController activityController(QueueCatalog catalog, LastHour lastHour, Receivers receivers) {
        return new ActivityController(catalog, lastHour, receivers);
    }

    @Bean
    QueuesController queuesController(
            QueueCatalog catalog,
            QueueCounts counts,
            QueueService queues,
            MessageService messages,
            MoveTaskService tasks,
            BulkTaskService bulk,
            Clocks clocks,
            ApiNames apis) {
        return new QueuesController(catalog, counts, queues, messages, tasks, bulk, clocks, apis);
    }

    @Bean
    GroupsController groupsController(QueueCatalog catalog, MessageSearchService search, ApiNames apis) {
        return new GroupsController(catalog, search, apis);
    }

    @Bean
    TopicsController topicsController(TopicService topics, List<PushSender> senders, Clocks clocks, ApiNames apis) {
        return new TopicsController(topics, senders, clocks, apis);
    }

    @Bean
    MessagesController messagesController(
            QueueCatalog catalog,
            MessageSearchService search,
            Clocks clocks,
            ApiNames apis,
            ObjectProvider<MessageHistory> history) {
        return new MessagesController(catalog, search, clocks, apis, history.getIfAvailable());
    }

    @Bean
    MessageSender messageSender(QueueService queues, MessageService messages, ApiNames apis) {
        return new MessageSender(queues, messages, apis);
    }

    @Bean
    SendController sendController(QueueCatalog catalog, MessageSender sender) {
        return new SendController(catalog, sender);
    }

    @Bean
    ReplaceController replaceController(
            QueueCatalog catalog, MessageSearchService search, MessageSender sender, BulkTaskService tasks) {
        return new ReplaceController(catalog, search, sender, tasks);
    }

    @Bean
    BulkController bulkController(
            QueueCatalog catalog,
            BulkTaskService tasks,
            MessageSearchService search,
            Clocks clocks,
            ApiNames apis,
            @Qualifier(TaskExecutionAutoConfiguration.APPLICATION_TASK_EXECUTOR_BEAN_NAME) Executor executor) {
        return new BulkController(catalog, tasks, new TaskSelection(tasks, search, clocks, executor), clocks, apis);
    }

    @Bean
    TransferController transferController(
            QueueCatalog catalog,
            MessageSearchService search,
            MessageSender sender,
            Clocks clocks,
            ApiNames apis,
            MemoryBudget budget) {
        return new TransferController(catalog, search, sender, clocks, apis, budget);
    }

    @Bean
    MessageGroupsController messageGroupsController(
            QueueCatalog catalog,
            MessageSearchService search,
            Clocks clocks,
            ApiNames apis,
            ObjectProvider<MessageHistory> history) {
        return new MessageGroupsController(catalog, search, clocks, apis, history.getIfAvailable());
    }

    @Bean
    DeadLettersController deadLettersController(QueueCatalog catalog, MessageSearchService search, ApiNames apis) {
        return new DeadLettersController(catalog, search, apis);
    }

    @Bean
    GroupedOpenApi consoleDocument() {
        return ApiDocument.CONSOLE.generatedFrom(getClass().getPackageName()).build();
    }
}
