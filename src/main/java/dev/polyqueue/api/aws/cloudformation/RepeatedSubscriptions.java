package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.DeclaredPolicies;
import dev.polyqueue.api.aws.SubscriptionSyntax;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Subscribing an endpoint again with equal settings returns its subscription, so a template may declare one twice. */
record RepeatedSubscriptions(Translation translation) {

    private static final Set<String> IN_ANY_CASE = Set.of("Protocol", "RawMessageDelivery");

    /** Keeps the first of each. Those whose settings differ stay, and are refused when the queue file is read. */
    List<Part> removeFrom(List<Part> parts) {
        Set<Object> seen = new HashSet<>();
        return parts.stream()
                .filter(part -> !(part instanceof Part.Child child && part.key().kind() == Kind.TOPIC)
                        || seen.add(List.of(child.key(), settings(child.entry()))))
                .toList();
    }

    /** The settings that differ from their defaults, however they are written. */
    private Map<String, Object> settings(Value subscription) {
        Map<String, Object> settings = new HashMap<>();
        Value.members(translation.ofQueueFile(subscription)).forEach((name, value) -> {
            String written = value instanceof Value.Scalar ? Value.text(value) : Json.write(value.plain());
            String text = IN_ANY_CASE.contains(name) ? written.toLowerCase(Locale.ROOT) : written;
            Object setting = DeclaredPolicies.parseIfPolicy(name, text);
            if (!setting.equals(SubscriptionSyntax.DEFAULTS.get(name)) && !setting.equals(Map.of())) {
                settings.put(name, setting);
            }
        });
        return settings;
    }
}
