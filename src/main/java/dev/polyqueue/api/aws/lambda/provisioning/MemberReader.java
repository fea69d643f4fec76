package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.lambda.mapping.MappingDefinitions;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.Filter;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.FilterCriteria;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.MetricsConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ProvisionedPollerConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ScalingConfig;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the members of a mapping. It checks their forms, and adds mistakes to the problems, but not their rules. */
final class MemberReader {

    private static final String ENABLED = "Enabled";
    private static final String BATCH_SIZE = "BatchSize";
    private static final String WINDOW = "MaximumBatchingWindowInSeconds";
    private static final String RESPONSE_TYPES = "FunctionResponseTypes";
    private static final String FILTER_CRITERIA = "FilterCriteria";
    private static final String SCALING = "ScalingConfig";
    static final String KMS_KEY_ARN = "KMSKeyArn";
    private static final String METRICS_CONFIG = "MetricsConfig";
    private static final String POLLERS = "ProvisionedPollerConfig";

    static final List<String> KEYS = List.of(
            ENABLED,
            BATCH_SIZE,
            WINDOW,
            RESPONSE_TYPES,
            FILTER_CRITERIA,
            SCALING,
            KMS_KEY_ARN,
            METRICS_CONFIG,
            POLLERS);

    private static final String FILTERS = "Filters";
    private static final String PATTERN = "Pattern";
    private static final String MAXIMUM_CONCURRENCY = "MaximumConcurrency";
    private static final String METRICS = "Metrics";
    private static final String MINIMUM_POLLERS = "MinimumPollers";
    private static final String MAXIMUM_POLLERS = "MaximumPollers";

    private final Section section;
    private final List<String> wanted;
    private final Problems problems;

    private MemberReader(Section section, List<String> wanted, Problems problems) {
        this.section = section;
        this.wanted = wanted;
        this.problems = problems;
    }

    /** @param keys those of {@link #KEYS} that are read; the other members are null */
    static MappingMembers read(Section section, List<String> keys, Problems problems) {
        return new MemberReader(section, keys, problems).read();
    }

    /** The members that return one of them to its default. They are all null if the key is not in {@link #KEYS}. */
    static MappingMembers defaultOf(String key, MappingDefinition initial) {
        MappingMembers members = MappingDefinitions.members(initial);
        return new MappingMembers(
                key.equals(ENABLED) ? members.enabled() : null,
                key.equals(BATCH_SIZE) ? members.batchSize() : null,
                key.equals(WINDOW) ? members.maximumBatchingWindowInSeconds() : null,
                key.equals(RESPONSE_TYPES) ? List.of() : null,
                key.equals(FILTER_CRITERIA) ? new FilterCriteria(List.of()) : null,
                key.equals(SCALING) ? new ScalingConfig(null) : null,
                key.equals(KMS_KEY_ARN) ? "" : null,
                key.equals(METRICS_CONFIG) ? new MetricsConfig(List.of()) : null,
                key.equals(POLLERS) ? new ProvisionedPollerConfig(null, null) : null);
    }

    private MappingMembers read() {
        Scalars scalars = new Scalars(section, problems);
        return new MappingMembers(
                has(ENABLED) ? scalars.flag(ENABLED) : null,
                has(BATCH_SIZE) ? scalars.number(BATCH_SIZE) : null,
                has(WINDOW) ? scalars.number(WINDOW) : null,
                has(RESPONSE_TYPES) ? scalars.texts(RESPONSE_TYPES) : null,
                structure(FILTER_CRITERIA, List.of(FILTERS), criteria -> filters(criteria.section())),
                structure(
                        SCALING,
                        List.of(MAXIMUM_CONCURRENCY),
                        scaling -> new ScalingConfig(scaling.number(MAXIMUM_CONCURRENCY))),
                has(KMS_KEY_ARN) ? section.text(KMS_KEY_ARN) : null,
                structure(METRICS_CONFIG, List.of(METRICS), metrics -> new MetricsConfig(metrics.texts(METRICS))),
                structure(
                        POLLERS,
                        List.of(MINIMUM_POLLERS, MAXIMUM_POLLERS),
                        pollers -> new ProvisionedPollerConfig(
                                pollers.number(MINIMUM_POLLERS), pollers.number(MAXIMUM_POLLERS))));
    }

    private boolean has(String key) {
        return wanted.contains(key) && section.value(key) != null;
    }

    private <T> @Nullable T structure(String key, List<String> keys, Function<Scalars, T> reader) {
        Value value = wanted.contains(key) ? section.value(key) : null;
        return value == null ? null : reader.apply(new Scalars(new Section(value, key, keys, problems), problems));
    }

    private FilterCriteria filters(Section criteria) {
        List<Filter> filters = new ArrayList<>();
        for (Value value : criteria.items(FILTERS)) {
            Section filter = new Section(value, "a filter", List.of(PATTERN), problems);
            String pattern = filter.value(PATTERN) != null ? filter.textOrJson(PATTERN) : filter.requiredText(PATTERN);
            if (pattern != null) {
                filters.add(new Filter(pattern));
            }
        }
        return new FilterCriteria(filters);
    }
}
