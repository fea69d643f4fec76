package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.search.QueueDepths;
import dev.polyqueue.engine.queue.PauseService;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.database.DatabaseStatistics;
import dev.polyqueue.platform.database.DatabaseStatistics.XminHolder;
import dev.polyqueue.platform.database.DatabaseStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registers the meters and the Prometheus collectors. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MetricsConfiguration.Settings.class)
class MetricsConfiguration {

    /**
     * The settings {@code polyqueue.metrics.*}.
     *
     * @param queues how many queues have their own Prometheus series. The rest are summed. The same limit applies to
     *     topics, functions and event source mappings
     * @param refresh how long message counts are cached for Prometheus
     */
    @ConfigurationProperties("polyqueue.metrics")
    record Settings(
            @DefaultValue("100")
            @Min(value = 0, message = "must be at least {value}")
            @Max(value = 10_000, message = "must be at most {value}")
            int queues,

            @DefaultValue("5s") @DurationMin(message = "must not be negative")
            Duration refresh) {}

    @Bean
    QueueCollector queueCollector(
            MessageEventCounter eventCounter,
            DepthCache depths,
            QueueDepths source,
            ObjectProvider<PauseService> pauses,
            ClockRegistry clocks,
            Settings settings,
            ObjectProvider<QueueService> queues,
            ObjectProvider<DisplayNameResolver> names,
            PrometheusRegistry registry) {
        QueueCollector collector = new QueueCollector(
                depths,
                new QueueStateReader(source, pauses::getObject, clocks),
                settings.refresh(),
                new ReportedQueues(eventCounter, settings.queues()),
                new QueueNameCache(queues::getObject, names::getObject));
        registry.register(collector);
        return collector;
    }

    /**
     * Looks up {@code TopicService} only when metrics are collected, so that pushes do not wait for it to be created.
     */
    @Bean
    PushMetrics pushMetrics(
            Settings settings,
            ObjectProvider<TopicService> topics,
            DatabaseStatus status,
            PrometheusRegistry registry) {
        PushMetrics pushes =
                new PushMetrics(settings.queues(), key -> topics.getObject().findCached(key), status::isAvailable);
        registry.register(pushes);
        return pushes;
    }

    @Bean
    MeterBinder waitingReceivers(ReceiverRegistry receivers) {
        return registry -> Gauge.builder("polyqueue.receivers.waiting", receivers, ReceiverRegistry::waiting)
                .description("long polls waiting on this server")
                .register(registry);
    }

    @Bean
    MeterBinder memoryBudgetMeters(MemoryBudget budget) {
        return registry -> {
            Gauge.builder("polyqueue.memory.budget.used", budget, MemoryBudget::used)
                    .description("memory used by messages in requests and responses on this server")
                    .baseUnit(BaseUnits.BYTES)
                    .register(registry);
            Gauge.builder("polyqueue.memory.budget.limit", budget, MemoryBudget::limit)
                    .description("size of the memory budget")
                    .baseUnit(BaseUnits.BYTES)
                    .register(registry);
        };
    }

    @Bean
    MeterBinder databaseMeters(DatabaseStatus status, DatabaseStatistics database, Clock clock) {
        // Two gauges share this query, and a scrape must wait for it only once.
        ScrapeQuery<OldestAges> ages =
                new ScrapeQuery<>(() -> OldestAges.read(database, clock.now()), ScrapeQuery.SCRAPE_TIMEOUT);
        return registry -> {
            Gauge.builder(
                            "polyqueue.database.oldest.xmin.age",
                            () -> ages.get().map(OldestAges::xmin).orElse(Double.NaN))
                    .description("how many transactions vacuum is held back by a session or a replication slot")
                    .register(registry);
            Gauge.builder("polyqueue.database.available", status, it -> it.isAvailable() ? 1 : 0)
                    .description("1 if the database can store messages, otherwise 0")
                    .register(registry);
            TimeGauge.builder(
                            "polyqueue.database.oldest.transaction.age",
                            () -> ages.get().map(OldestAges::seconds).orElse(Double.NaN),
                            TimeUnit.SECONDS)
                    .description("how long the oldest transaction in the database has been open")
                    .register(registry);
        };
    }

    /** @param xmin in transactions */
    private record OldestAges(double seconds, double xmin) {

        static Optional<OldestAges> read(DatabaseStatistics database, long now) {
            try {
                return Optional.of(new OldestAges(
                        database.oldestTransaction()
                                .map(oldest -> oldest.age(now))
                                .orElse(0L),
                        database.xminHolders().stream()
                                .mapToLong(XminHolder::age)
                                .max()
                                .orElse(0)));
            } catch (StoreUnavailableException _) {
                return Optional.empty();
            }
        }
    }
}
