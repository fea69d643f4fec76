package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.Difference;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A function that a queue file declares. */
record DeclaredFunction(
        Location location, FunctionKey key, FunctionDefinition definition, List<DeclaredTrigger> triggers)
        implements Declared {

    @Override
    public String title() {
        return title(key);
    }

    private static String title(FunctionKey key) {
        return "Lambda function " + key.name();
    }

    static Optional<String> titleIfExists(FunctionService functions, DeclarationId id) {
        List<String> names = id.names();
        FunctionKey key = new FunctionKey(names.get(0), names.get(1), names.get(2));
        return functions.findFunction(key).map(_ -> title(key));
    }

    @Override
    public DeclarationId id() {
        return DeclarationId.of(DeclarationId.FUNCTION, key.account(), key.region(), key.name());
    }

    @Override
    public Map<String, Object> values() {
        return valuesOf(definition);
    }

    private static Map<String, Object> valuesOf(FunctionDefinition function) {
        Map<String, Object> values = new LinkedHashMap<>();
        Stream.ofNullable(function.endpoint()).forEach(value -> values.put(FunctionReader.ENDPOINT, value));
        Stream.ofNullable(function.concurrency()).forEach(value -> values.put(FunctionReader.CONCURRENCY, value));
        Stream.ofNullable(function.timeout()).forEach(value -> values.put(FunctionReader.TIMEOUT, value));
        if (function.allowEmptyAnswer()) {
            values.put(FunctionReader.ALLOW_EMPTY_ANSWER, true);
        }
        return values;
    }

    /** Applies the function, but not its triggers. */
    void apply(FunctionService functions, Reconciler reconciler) {
        reconciler.reconcile(
                this,
                () -> functions.findFunction(key),
                () -> functions.createFunction(key, definition),
                (present, edits) -> {
                    FunctionDefinition changed = applyTo(present.definition(), edits);
                    return new Change<>(
                            differences(present.definition(), changed), () -> functions.changeFunction(key, changed));
                },
                AwsError.SERVICE_UNAVAILABLE::exception);
    }

    /** No API changes a function, so without a record, a named file resets the settings that it leaves out. */
    private FunctionDefinition applyTo(FunctionDefinition present, Edits edits) {
        Function<String, FunctionDefinition> source =
                name -> (edits.isUnrecorded() && !edits.isUnnamed()) || edits.touches(name) ? definition : present;
        return new FunctionDefinition(
                source.apply(FunctionReader.ENDPOINT).endpoint(),
                source.apply(FunctionReader.CONCURRENCY).concurrency(),
                source.apply(FunctionReader.TIMEOUT).timeout(),
                source.apply(FunctionReader.ALLOW_EMPTY_ANSWER).allowEmptyAnswer());
    }

    private static List<Difference> differences(FunctionDefinition present, FunctionDefinition changed) {
        Map<String, Object> before = valuesOf(present);
        Map<String, Object> after = valuesOf(changed);
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .map(name -> Difference.between(name, shown(before.get(name)), shown(after.get(name))))
                .toList();
    }

    private static @Nullable Object shown(@Nullable Object value) {
        return switch (value) {
            case String endpoint -> Endpoint.withoutSecrets(endpoint);
            case Duration timeout -> timeout.toSeconds();
            case null, default -> value;
        };
    }
}
