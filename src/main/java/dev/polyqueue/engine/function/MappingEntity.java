package dev.polyqueue.engine.function;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.sql.JsonMapConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.NullUnmarked;

/** An event source mapping. Everything outside its transaction uses the immutable {@link EventSourceMapping}. */
@Entity
@Table(name = "event_source_mapping")
@NullUnmarked
class MappingEntity {

    @Id
    @GeneratedValue(strategy = GenerationType.UUID)
    private UUID id;

    private String account;
    private String region;
    private String queueName;
    private String functionName;
    private boolean enabled;
    private int batchSize;

    @Column(name = "window_ms")
    private long windowMillis;

    private boolean reportsItemFailures;

    @Column(columnDefinition = "text[]")
    private String[] filters;

    private Integer maximumConcurrency;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> attributes;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> tags;

    private boolean attached;
    private Instant modifiedAt;

    protected MappingEntity() {}

    MappingEntity(QueueKey queue, MappingDefinition definition, boolean attached, Instant now) {
        this.account = queue.account();
        this.region = queue.region();
        this.queueName = queue.name();
        this.attached = attached;
        define(definition, now);
    }

    final void define(MappingDefinition definition, Instant now) {
        functionName = definition.functionName();
        enabled = definition.enabled();
        batchSize = definition.batchSize();
        windowMillis = definition.window().toMillis();
        reportsItemFailures = definition.reportsItemFailures();
        filters = definition.filters().toArray(String[]::new);
        maximumConcurrency = definition.maximumConcurrency();
        attributes = definition.attributes();
        tags = definition.tags();
        modifiedAt = now;
    }

    EventSourceMapping toMapping() {
        return new EventSourceMapping(
                id,
                new QueueKey(Provider.AWS, account, region, queueName),
                new MappingDefinition(
                        functionName,
                        enabled,
                        batchSize,
                        Duration.ofMillis(windowMillis),
                        reportsItemFailures,
                        List.of(filters),
                        maximumConcurrency,
                        attributes,
                        tags),
                attached,
                modifiedAt.toEpochMilli());
    }
}
