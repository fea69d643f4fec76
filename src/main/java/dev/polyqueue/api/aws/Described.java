package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields that the console sends for a queue, a topic or a subscription. They are those of a queue file, with
 * typed values.
 */
public final class Described {

    public static final String NAME = "name";
    private static final String TAGS = "tags";

    private Described() {}

    /** @throws InvalidRequestException if the account or the region is not valid in AWS */
    public static void checkOwner(Account owner) {
        if (!AwsSettings.isAccount(owner.id()) || !AwsSettings.isRegion(owner.region())) {
            throw new InvalidRequestException(
                    "The account must have 12 digits and the region must be like us-east-1, but they are " + owner.id()
                            + " and " + owner.region());
        }
    }

    /** All fields but the name and the tags, as API attributes in a mutable map. */
    public static Map<String, String> attributes(Map<String, ?> fields) {
        Map<String, String> attributes = texts(fields);
        attributes.keySet().removeAll(Set.of(NAME, TAGS));
        return attributes;
    }

    /**
     * The tags; null if the field is absent.
     *
     * @throws InvalidRequestException if the field is not an object
     */
    public static @Nullable Map<String, String> tags(Map<String, ?> fields) {
        if (!fields.containsKey(TAGS)) {
            return null;
        }
        if (!(fields.get(TAGS) instanceof Map<?, ?> given)) {
            throw new InvalidRequestException("tags must be like {\"team\": \"shop\"}");
        }
        return texts(given);
    }

    /** Converts all values to text, in a mutable map. */
    public static Map<String, String> texts(Map<?, ?> fields) {
        Map<String, String> texts = new LinkedHashMap<>();
        fields.forEach((name, value) -> texts.put(String.valueOf(name), text(value)));
        return texts;
    }

    /** Converts a value to text: an object becomes JSON, and null the empty string. */
    public static String text(@Nullable Object value) {
        return value == null ? "" : value instanceof Map<?, ?> object ? Json.write(object) : value.toString();
    }
}
