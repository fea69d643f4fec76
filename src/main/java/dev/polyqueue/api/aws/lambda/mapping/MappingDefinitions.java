package dev.polyqueue.api.aws.lambda.mapping;

import dev.polyqueue.api.aws.TagRules;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.filter.InvalidPatternException;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.filter.MessageFilter;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.Filter;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.FilterCriteria;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.MetricsConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ProvisionedPollerConfig;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers.ScalingConfig;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the members of a mapping and the engine's definition, and has their rules (contract section 6). A
 * broken rule is an {@link AwsException}.
 */
public final class MappingDefinitions {

    private static final String REPORT_FAILURES = "ReportBatchItemFailures";

    /** The others are only for Kafka. */
    private static final List<String> KNOWN_METRICS = List.of("EventCount");

    /** The default, and the limit without a window, or for a FIFO queue without provisioned mode. */
    private static final int SMALL_BATCH = 10;

    private static final int MAX_BATCH_SIZE = 10_000;
    private static final int MAX_WINDOW_SECONDS = 300;
    private static final int MIN_CONCURRENCY = 2;
    private static final int MAX_FILTERS = 10;
    private static final int MAX_PATTERN_CHARS = 4_096;
    private static final int MAX_KEY_ARN_CHARS = 2_048;
    private static final int MIN_POLLERS = 2;
    private static final int MAX_MINIMUM_POLLERS = 200;
    private static final int MAX_POLLERS = 10_000;

    // the keys of the definition's attributes
    private static final String QUALIFIER = "Qualifier";
    private static final String KMS_KEY_ARN = "KMSKeyArn";
    private static final String METRICS = "Metrics";
    private static final String MINIMUM_POLLERS = "MinimumPollers";
    private static final String MAXIMUM_POLLERS = "MaximumPollers";

    private MappingDefinitions() {}

    /** The definition of a mapping for which no member is given. */
    public static MappingDefinition initial(FunctionArn function) {
        return withFunction(
                new MappingDefinition("", true, SMALL_BATCH, Duration.ZERO, false, List.of(), null, Map.of(), Map.of()),
                function);
    }

    static MappingDefinition withFunction(MappingDefinition old, FunctionArn function) {
        Map<String, String> attributes = new HashMap<>(old.attributes());
        set(attributes, QUALIFIER, function.qualifier());
        return new MappingDefinition(
                function.name(),
                old.enabled(),
                old.batchSize(),
                old.window(),
                old.reportsItemFailures(),
                old.filters(),
                old.maximumConcurrency(),
                attributes,
                old.tags());
    }

    /** Applies the members that are given, and checks each by itself. {@link #checkBatching} checks them together. */
    public static MappingDefinition change(MappingDefinition old, MappingMembers members) {
        Integer size = inRange("BatchSize", members.batchSize(), 1, MAX_BATCH_SIZE);
        Integer window = inRange(
                "MaximumBatchingWindowInSeconds", members.maximumBatchingWindowInSeconds(), 0, MAX_WINDOW_SECONDS);
        List<String> types = members.functionResponseTypes();
        FilterCriteria criteria = members.filterCriteria();
        ScalingConfig scaling = members.scalingConfig();
        return new MappingDefinition(
                old.functionName(),
                Objects.requireNonNullElse(members.enabled(), old.enabled()),
                Objects.requireNonNullElse(size, old.batchSize()),
                window == null ? old.window() : Duration.ofSeconds(window),
                types == null
                        ? old.reportsItemFailures()
                        : !among("FunctionResponseTypes", types, List.of(REPORT_FAILURES))
                                .isEmpty(),
                criteria == null ? old.filters() : patterns(criteria),
                scaling == null
                        ? old.maximumConcurrency()
                        : inRange(
                                "MaximumConcurrency",
                                scaling.maximumConcurrency(),
                                MIN_CONCURRENCY,
                                EndpointResolver.MAX_CONCURRENCY),
                attributes(old.attributes(), members),
                old.tags());
    }

    private static List<String> patterns(FilterCriteria criteria) {
        if (criteria.filters().size() > MAX_FILTERS) {
            throw LambdaError.TOO_MANY.exception("Filters", MAX_FILTERS);
        }
        List<String> patterns =
                criteria.filters().stream().map(MappingDefinitions::pattern).toList();
        try {
            MessageFilter.compile(patterns);
        } catch (InvalidPatternException invalid) {
            throw LambdaError.INVALID_PATTERN.exception(invalid.reason());
        }
        return patterns;
    }

    private static String pattern(Filter filter) {
        String pattern = filter.pattern();
        if (pattern == null) {
            throw LambdaError.MISSING_MEMBER.exception("Pattern");
        }
        if (length(pattern) > MAX_PATTERN_CHARS) {
            throw LambdaError.TOO_LONG.exception("Pattern", MAX_PATTERN_CHARS);
        }
        return pattern;
    }

    private static Map<String, String> attributes(Map<String, String> old, MappingMembers members) {
        Map<String, String> attributes = new HashMap<>(old);
        String key = members.kmsKeyArn();
        if (key != null) {
            if (length(key) > MAX_KEY_ARN_CHARS) {
                throw LambdaError.TOO_LONG.exception(KMS_KEY_ARN, MAX_KEY_ARN_CHARS);
            }
            set(attributes, KMS_KEY_ARN, key);
        }
        MetricsConfig metrics = members.metricsConfig();
        if (metrics != null) {
            set(attributes, METRICS, String.join(",", among(METRICS, metrics.metrics(), KNOWN_METRICS)));
        }
        ProvisionedPollerConfig pollers = members.provisionedPollerConfig();
        if (pollers != null) {
            Integer minimum = inRange(MINIMUM_POLLERS, pollers.minimumPollers(), MIN_POLLERS, MAX_MINIMUM_POLLERS);
            Integer maximum = inRange(MAXIMUM_POLLERS, pollers.maximumPollers(), MIN_POLLERS, MAX_POLLERS);
            if (minimum != null && maximum != null && minimum > maximum) {
                throw LambdaError.POLLERS_OUT_OF_ORDER.exception();
            }
            set(attributes, MINIMUM_POLLERS, minimum);
            set(attributes, MAXIMUM_POLLERS, maximum);
        }
        return attributes;
    }

    /** @param value null or an empty text removes the attribute */
    private static void set(Map<String, String> attributes, String key, @Nullable Object value) {
        String text = Objects.toString(value, "");
        if (text.isEmpty()) {
            attributes.remove(key);
        } else {
            attributes.put(key, text);
        }
    }

    private static @Nullable Integer inRange(String member, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw LambdaError.OUT_OF_RANGE.exception(member, min, max, value);
        }
        return value;
    }

    private static List<String> among(String member, List<String> values, List<String> known) {
        for (String value : values) {
            if (value == null || !known.contains(value)) {
                throw LambdaError.UNKNOWN_VALUE.exception(member, String.join(", ", known), String.valueOf(value));
            }
        }
        return values.stream().distinct().toList();
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** Checks that the batch size and the window suit each other, the kind of queue and the polling mode. */
    public static MappingDefinition checkBatching(MappingDefinition definition, QueueKind kind) {
        boolean large = definition.batchSize() > SMALL_BATCH;
        boolean window = !definition.window().isZero();
        boolean restricted = kind == QueueKind.FIFO && members(definition).provisionedPollerConfig() == null;
        if (restricted && window) {
            throw LambdaError.FIFO_WINDOW.exception();
        }
        if (restricted && large) {
            throw LambdaError.FIFO_BATCH_SIZE.exception(SMALL_BATCH, definition.batchSize());
        }
        if (large && !window) {
            throw LambdaError.BATCH_NEEDS_WINDOW.exception();
        }
        return definition;
    }

    /**
     * Checks that a queue hides its messages for as long as a function may run.
     *
     * @param timeout the function's; null if none was given
     */
    public static void checkTimeout(@Nullable Duration timeout, Duration visibilityTimeout) {
        if (timeout != null && visibilityTimeout.compareTo(timeout) < 0) {
            throw LambdaError.VISIBILITY_TIMEOUT.exception(visibilityTimeout.toSeconds(), timeout.toSeconds());
        }
    }

    /** Adds tags, or replaces their values. */
    public static MappingDefinition tagged(MappingDefinition old, Map<String, String> added) {
        TagRules.check(added, violation -> LambdaError.INVALID_TAG.exception(violation.message()));
        Map<String, String> tags = new HashMap<>(old.tags());
        tags.putAll(added);
        if (tags.size() > TagRules.MAX_TAGS) {
            throw LambdaError.TOO_MANY.exception("Tags", TagRules.MAX_TAGS);
        }
        return old.withTags(tags);
    }

    /** The function as the mapping names it, with its version or alias. */
    public static FunctionArn functionArn(EventSourceMapping mapping) {
        FunctionKey key = mapping.function();
        return new FunctionArn(
                key.region(),
                key.account(),
                key.name(),
                mapping.definition().attributes().get(QUALIFIER));
    }

    /** The members of a definition. Structures that are not set are null, or Terraform would see a change. */
    public static MappingMembers members(MappingDefinition definition) {
        Map<String, String> attributes = definition.attributes();
        String metrics = attributes.get(METRICS);
        Integer minimum = number(attributes.get(MINIMUM_POLLERS));
        Integer maximum = number(attributes.get(MAXIMUM_POLLERS));
        return new MappingMembers(
                definition.enabled(),
                definition.batchSize(),
                Math.toIntExact(definition.window().toSeconds()),
                definition.reportsItemFailures() ? List.of(REPORT_FAILURES) : List.of(),
                definition.filters().isEmpty()
                        ? null
                        : new FilterCriteria(
                                definition.filters().stream().map(Filter::new).toList()),
                definition.maximumConcurrency() == null ? null : new ScalingConfig(definition.maximumConcurrency()),
                attributes.get(KMS_KEY_ARN),
                metrics == null ? null : new MetricsConfig(List.of(metrics.split(",", -1))),
                minimum == null && maximum == null ? null : new ProvisionedPollerConfig(minimum, maximum));
    }

    private static @Nullable Integer number(@Nullable String text) {
        return text == null ? null : Integer.valueOf(text);
    }
}
