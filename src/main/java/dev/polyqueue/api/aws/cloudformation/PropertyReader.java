package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a resource's properties. Most of them keep their names in a queue file, and are checked there. */
record PropertyReader(Template template, Findings findings) {

    /** The properties that are read separately, and those that have no effect here. */
    private static final Set<String> NOT_COPIED = Set.copyOf(words("""
            QueueName TopicName Subscription TopicArn Endpoint EventSourceArn FunctionName Tags
            DataProtectionPolicy DeliveryStatusLogging KmsKeyArn Region ReplayPolicy"""));

    /** The properties that are stored, but whose values do not matter. */
    private static final Set<String> GUESSED = Set.of("KmsMasterKeyId", "SubscriptionRoleArn", "DisplayName");

    static List<String> words(String text) {
        return List.of(text.split("\\s+"));
    }

    /** Resolves the properties that have the same name in a queue file, and reports the unknown ones. */
    Map<String, Object> copy(@Nullable Value properties, String what, List<String> valid) {
        Map<String, Object> copied = new LinkedHashMap<>();
        Value mapping = template.exact.evaluate(properties);
        if (mapping != null && !Value.isNothing(mapping) && !(mapping instanceof Value.Entries)) {
            findings.error(mapping.location(), "the properties of " + what + " must be a mapping");
        }
        template.members(mapping)
                .forEach((key, written) -> findings.report(() -> {
                    Resolver resolver = GUESSED.contains(key) ? template.guessing : template.exact;
                    Value value = NOT_COPIED.contains(key) ? null : resolver.resolve(written);
                    if (valid.contains(key)) {
                        copied.compute(key, (same, absent) -> Value.isNothing(value) ? null : value);
                    } else if (NOT_COPIED.contains(key) || !isEmpty(value)) {
                        findings.error(written.location(), Section.unknownKey(key, what, valid));
                    }
                }));
        return copied;
    }

    private static boolean isEmpty(@Nullable Value value) {
        return Value.isNothing(value)
                || value instanceof Value.Entries mapping && mapping.entries().isEmpty()
                || value instanceof Value.Items list && list.values().isEmpty();
    }

    Map<String, Object> copy(Resource resource, List<String> valid) {
        return copy(resource.body().at("Properties"), resource.type(), valid);
    }

    Value required(Resource resource, String property) {
        Value value = template.property(resource, property);
        if (value == null) {
            throw invalid(resource.location(), resource.id() + " requires the property " + property);
        }
        return value;
    }

    Map<String, String> tags(Resource resource) {
        Map<String, String> tags = new LinkedHashMap<>();
        Resolver resolver = template.withStandIns;
        findings.reportOrSkipTag(() -> {
            for (Value item : resolver.items(template.property(resource, "Tags"))) {
                findings.reportOrSkipTag(() -> Stream.ofNullable(resolver.evaluate(item))
                        .forEach(tag -> tags.put(
                                resolver.optionalText(tag.at("Key")), resolver.optionalText(tag.at("Value")))));
            }
        });
        return tags;
    }

    /** Reads an ARN, as it is in the test's account. */
    Arn arn(Value value, String service, String what) {
        String text = template.exact.text(value);
        return Arn.parse(template.application.translation.ofAddresses(text))
                .filter(arn -> arn.service().equals(service))
                .orElseThrow(() -> invalid(value.location(), "this must be the ARN of " + what + ", not " + text));
    }

    /** Converts each resource of a type, unless its condition is false. */
    void forEach(String type, Consumer<Resource> convert) {
        for (Resource resource : template.ofType(type)) {
            findings.report(() -> {
                if (template.exists(resource)) {
                    template.usedIds.add(resource.id());
                    convert.accept(resource);
                }
            });
        }
    }
}
