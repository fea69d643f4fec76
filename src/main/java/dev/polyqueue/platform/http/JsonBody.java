package dev.polyqueue.platform.http;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads bodies that are JSON, or says why they are not. */
public final class JsonBody {

    /**
     * Far more than any valid request has. As objects, the millions that fit into a body would take hundreds of
     * megabytes.
     */
    private static final int MAX_TOKENS = 100_000;

    private static final JsonMapper JSON = new JsonMapper(factory());

    private JsonBody() {}

    /** A new factory for parsers of requests, which refuse more than 100,000 tokens. */
    public static JsonFactory factory() {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxTokenCount(MAX_TOKENS)
                        .build())
                .build();
    }

    /** Describes a JSON syntax error. Omits where an object began, because Jackson is not told where it reads from. */
    public static String syntaxError(JacksonException notJson) {
        return notJson.getOriginalMessage().replaceAll("(?s) \\(start marker at .*", "");
    }

    /**
     * The value at a path such as {@code customer.emails.0}, as text. Null if there is none, or the body is not JSON.
     */
    public static @Nullable String field(byte[] body, String path) {
        try {
            JsonNode node = JSON.readTree(body);
            for (String part : path.split("\\.")) {
                node = node.isArray() && part.matches("[0-9]{1,9}")
                        ? node.path(Integer.parseInt(part))
                        : node.path(part);
            }
            return node.isMissingNode() ? null : node.isString() ? node.stringValue() : node.toString();
        } catch (JacksonException notJson) {
            return null;
        }
    }
}
