package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a resource's properties. Most of them keep their names in a queue file, and are checked there. */
record PropertyReader(Findings findings) {

    /** The properties that are read separately, and those that have no effect here. */
    private static final Set<String> NOT_COPIED = Set.copyOf(Schema.words("""
            QueueName TopicName Subscription TopicArn Endpoint EventSourceArn FunctionName Tags
            DataProtectionPolicy DeliveryStatusLogging KmsKeyArn Region ReplayPolicy"""));

    /** The properties that are stored, but whose values do not matter. */
    private static final Set<String> GUESSED = Set.of("KmsMasterKeyId", "SubscriptionRoleArn", "DisplayName");

    /** The properties with the user's own texts, in which {@code no} stays as it is written. */
    private static final Set<String> FREE_TEXT =
            Set.of("DisplayName", "KmsMasterKeyId", "FilterPolicy", "FilterCriteria");

    /** Resolves the properties that have the same name in a queue file, and reports the unknown ones. */
    Map<String, Object> copy(Template template, @Nullable Value properties, String what, List<String> valid) {
        Map<String, Object> copied = new LinkedHashMap<>();
        Value mapping = template.resolver(Mode.EXACT).evaluate(properties);
        if (mapping != null && !Value.isNothing(mapping) && !(mapping instanceof Value.Entries)) {
            findings.error(mapping.location(), "the properties of " + what + " must be a mapping");
        }
        template.members(mapping).forEach((key, written) -> {
            Resolver resolver = template.resolver(GUESSED.contains(key) ? Mode.GUESSES : Mode.EXACT);
            Value value = NOT_COPIED.contains(key)
                    ? null
                    : findings.report(() -> resolver.resolve(written))
                            .map(resolved ->
                                    FREE_TEXT.contains(key) ? Yaml11.readOperands(resolved) : Yaml11.read(resolved))
                            .orElse(null);
            if (valid.contains(key)) {
                copied.compute(key, (_, _) -> Value.isNothing(value) ? null : value);
            } else if (NOT_COPIED.contains(key) || !isEmpty(value)) {
                findings.error(written.location(), Section.unknownKey(key, what, valid));
            }
        });
        return copied;
    }

    private static boolean isEmpty(@Nullable Value value) {
        return Value.isNothing(value)
                || value instanceof Value.Entries mapping && mapping.entries().isEmpty()
                || value instanceof Value.Items list && list.values().isEmpty();
    }

    Map<String, Object> copy(Resource resource, List<String> valid) {
        return copy(resource.template(), resource.at("Properties"), resource.type(), valid);
    }

    Map<String, String> tags(Resource resource) {
        Map<String, String> tags = new LinkedHashMap<>();
        Resolver resolver = resource.resolver(Mode.STAND_INS);
        Optional<List<Value>> items = findings.reportOrSkipTag(() -> resolver.items(resource.property("Tags")));
        for (Value item : items.orElse(List.of())) {
            findings.reportOrSkipTag(() -> tag(resolver, item)).ifPresent(tags::putAll);
        }
        return tags;
    }

    private static Map<String, String> tag(Resolver resolver, Value item) {
        Value tag = resolver.evaluate(item);
        return tag == null
                ? Map.of()
                : Map.of(resolver.optionalText(tag.at("Key")), resolver.optionalText(tag.at("Value")));
    }
}
