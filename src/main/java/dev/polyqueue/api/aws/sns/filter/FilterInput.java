package dev.polyqueue.api.aws.sns.filter;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * A message as filter policies see it (contract section 6.1). Body and attributes are parsed when the first policy
 * needs them, so all subscriptions should share one instance. Thread-safe.
 */
public final class FilterInput {

    /**
     * A message attribute.
     *
     * @param dataType such as {@code Number} or {@code String.Array}
     * @param stringValue null for a binary attribute
     */
    public record Attribute(
            String name, String dataType, @Nullable String stringValue) {}

    private final Supplier<Optional<Element>> body;
    private final Supplier<Optional<Element>> attributes;

    /** @param body the text that the subscription would get, without an envelope */
    public FilterInput(String body, List<Attribute> attributes) {
        this.body = SingletonSupplier.of(() -> Element.ofBody(body))::obtain;
        this.attributes = SingletonSupplier.of(() -> Element.ofAttributes(attributes))::obtain;
    }

    /** The document that policies of this scope are matched against; empty if none can match. */
    Optional<Element> document(FilterPolicyScope scope) {
        return scope == FilterPolicyScope.MESSAGE_BODY ? body.get() : attributes.get();
    }
}
