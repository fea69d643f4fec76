package dev.polyqueue.api.aws.protocol;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request or a result with members of every kind. */
record Sample(
        @Nullable String queueUrl,
        @Nullable Integer delaySeconds,
        byte @Nullable [] binaryValue,
        @QueryName("AttributeName") List<String> attributeNames,
        @QueryName("Attribute") Map<String, String> attributes,

        @JsonProperty("tags") @QueryName(value = "Tag", key = "Key")
        Map<String, String> tags,

        @QueryName("Entry") List<Sample> entries,
        @QueryName("MessageAttribute") Map<String, Sample> messageAttributes) {

    static final Sample EMPTY = new Sample(null, null, null, List.of(), Map.of(), Map.of(), List.of(), Map.of());

    /** A result with the scalars that requests do not have. */
    record Scalars(String messageId, long count, boolean senderFault, Utf8Bytes body) {}

    record Text(
            String messageBody,
            Utf8Bytes body,
            @QueryName("Attribute") Map<String, String> attributes) {

        static Text of(String text, Map<String, String> attributes) {
            return new Text(text, new Utf8Bytes(text.getBytes(StandardCharsets.UTF_8)), attributes);
        }
    }

    /** A sample with something in every member. */
    static Sample full() {
        Sample blob = new Sample(null, null, new byte[] {1, 2, 3}, List.of(), Map.of(), Map.of(), List.of(), Map.of());
        return new Sample(
                "q", -5, null, List.of("a", "b"), Map.of("k", "v"), Map.of("t", ""), List.of(blob), Map.of("n", blob));
    }
}
