package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.Value.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Prepares the policies that files declare for SQS and SNS. */
public final class DeclaredPolicies {

    private DeclaredPolicies() {}

    /** Parses a valid policy, so that its formatting does not matter. Returns any other attribute as it is. */
    public static Object parseIfPolicy(String name, String text) {
        return name.endsWith("Policy") && !text.isEmpty() && Json.isValid(text)
                ? Objects.requireNonNullElse(Json.read(text), text)
                : text;
    }

    /** Turns an access policy's account IDs into text. Without quotes they are numbers, which IAM does not accept. */
    public static Value withAccountsAsText(Value policy) {
        return withAccountsAsText(policy, false);
    }

    private static Value withAccountsAsText(Value value, boolean isPrincipal) {
        return switch (value) {
            case Value.Entries mapping -> {
                List<Entry> entries = new ArrayList<>();
                for (Entry entry : mapping.entries()) {
                    Value member = withAccountsAsText(entry.value(), entry.key().equals("AWS"));
                    entries.add(new Entry(entry.location(), entry.key(), member));
                }
                yield new Value.Entries(value.location(), entries);
            }
            case Value.Items list -> {
                List<Value> items = new ArrayList<>();
                for (Value item : list.values()) {
                    items.add(withAccountsAsText(item, isPrincipal));
                }
                yield new Value.Items(value.location(), items);
            }
            case Value.Scalar _
            when isPrincipal && AwsSettings.isAccount(Value.text(value)) ->
                Value.of(value.location(), Value.text(value));
            case Value.Scalar _ -> value;
        };
    }
}
