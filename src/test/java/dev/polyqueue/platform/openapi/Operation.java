package dev.polyqueue.platform.openapi;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An operation of a document.
 *
 * @param method the HTTP method in lower case
 * @param item the path item that contains the operation
 */
public record Operation(Document document, String path, String method, JsonNode item) {

    /** The prefix of the names of example requests that the server must refuse. */
    static final String REFUSED = "refused";

    /**
     * A parameter that an example request sends.
     *
     * @param where {@code path}, {@code query} or {@code header}
     */
    record Parameter(String where, String name, String value) {}

    /**
     * An example request.
     *
     * @param body null if it has none
     * @param status the expected status, or 0 for any that fits the name
     */
    record Example(String name, @Nullable JsonNode body, int status) {
        boolean refused() {
            return name.startsWith(REFUSED);
        }

        /** Whether the status is one that the example expects. */
        boolean expects(int answered) {
            if (status != 0) {
                return answered == status;
            }
            return refused() ? answered >= 400 && answered < 500 : answered < 400;
        }

        /** The body as sent. A string in the document is sent as it is, anything else as JSON. */
        @Nullable
        String text() {
            return body == null ? null : body.isString() ? body.stringValue() : body.toString();
        }
    }

    public String id() {
        return node().get("operationId").stringValue();
    }

    /** The path without the suffix that distinguishes operations with the same path. */
    public String plainPath() {
        return path.replaceAll("[?#][^}]*", "");
    }

    /** The query that the examples send. It only has characters that need no escaping in a URL. */
    public String query() {
        return parameters().stream()
                .filter(parameter -> parameter.where().equals("query"))
                .map(parameter -> parameter.name() + "=" + parameter.value())
                .collect(Collectors.joining("&"));
    }

    JsonNode node() {
        return item.get(method);
    }

    /** All parameters that have an example or a single possible value. */
    List<Parameter> parameters() {
        List<Parameter> parameters = new ArrayList<>();
        for (JsonNode parameter : allParameters()) {
            JsonNode example = parameter.get("example");
            JsonNode values = document.resolve(parameter.get("schema")).get("enum");
            if (example == null && values != null && values.size() == 1) {
                example = values.get(0);
            }
            if (example != null) {
                parameters.add(new Parameter(
                        parameter.get("in").stringValue(), parameter.get("name").stringValue(), example.asString()));
            } else if (parameter.path("required").asBoolean(false)) {
                throw new AssertionError(id() + " has no example of " + parameter.get("name"));
            }
        }
        return parameters;
    }

    List<JsonNode> allParameters() {
        List<JsonNode> all = new ArrayList<>();
        for (JsonNode holder : List.of(item, node())) {
            if (holder.has("parameters")) {
                holder.get("parameters").forEach(parameter -> all.add(document.resolve(parameter)));
            }
        }
        return all;
    }

    /** The examples of the request body, or one example without a body if the operation has none. */
    List<Example> examples() {
        JsonNode body = node().get("requestBody");
        if (body == null) {
            return List.of(new Example("plain", null, 0));
        }
        List<Example> examples = new ArrayList<>();
        for (var example : media(body).get("examples").properties()) {
            JsonNode value = example.getValue();
            examples.add(new Example(
                    example.getKey(), value.get("value"), value.path("x-status").asInt(0)));
        }
        return examples;
    }

    boolean hasBody() {
        return node().has("requestBody");
    }

    /** The media type of the body. Each operation has at most one. */
    String bodyType() {
        return node().get("requestBody")
                .get("content")
                .propertyNames()
                .iterator()
                .next();
    }

    JsonNode bodySchema() {
        return media(node().get("requestBody")).get("schema");
    }

    /** The documented responses by status. */
    Map<Integer, JsonNode> responses() {
        Map<Integer, JsonNode> responses = new LinkedHashMap<>();
        node().get("responses")
                .properties()
                .forEach(response ->
                        responses.put(Integer.valueOf(response.getKey()), document.resolve(response.getValue())));
        return responses;
    }

    @Override
    public String toString() {
        return id();
    }

    private static JsonNode media(JsonNode body) {
        JsonNode content = body.get("content");
        return content.get(content.propertyNames().iterator().next());
    }
}
