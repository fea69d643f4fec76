package dev.polyqueue.platform.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.polyqueue.platform.http.ApiRequest;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request in which a text can be made as long as the server allows.
 *
 * @param parameters the values of path, query, form and headers, by name
 * @param body a string is sent as it is, anything else as JSON
 */
record RequestTemplate(
        ApiDocument api,
        Operation operation,
        Map<String, String> parameters,
        @Nullable JsonNode body) {

    /** Stands for the filler. No encoding changes it. */
    static final String FILLER = "0FILLER0";

    private static final String FORM = "application/x-www-form-urlencoded";

    /** Leaves a little of the 64 KiB for the headers that the client adds. */
    private static final int MAX_HEAD_BYTES = 63 * 1024;

    private static final Map<String, byte[]> FILLERS = new HashMap<>();

    private static final Pattern XML_TEXT = Pattern.compile("<(\\w+)>([^<]*)</\\1>");

    /**
     * A text in a request.
     *
     * @param value empty if the request does not have it yet
     */
    record Slot(String name, String value, Function<String, RequestTemplate> with) {}

    static RequestTemplate of(ApiDocument api, Operation operation, @Nullable JsonNode body) {
        Map<String, String> parameters = new LinkedHashMap<>();
        operation.parameters().forEach(parameter -> parameters.put(parameter.name(), parameter.value()));
        return new RequestTemplate(api, operation, parameters, body);
    }

    /** @param value null to leave the parameter out */
    RequestTemplate withParameter(String name, @Nullable String value) {
        Map<String, String> changed = new LinkedHashMap<>(parameters);
        changed.compute(name, (same, old) -> value);
        return new RequestTemplate(api, operation, changed, body);
    }

    RequestTemplate withBody(String text) {
        return new RequestTemplate(api, operation, parameters, JsonNodeFactory.instance.stringNode(text));
    }

    /** The texts that the request has, and then those that its document allows besides. */
    List<Slot> slots() {
        List<Slot> slots = new ArrayList<>();
        if (body != null && operation.bodyType().endsWith("/xml")) {
            addXmlSlots(body.stringValue(), slots);
        } else if (body != null && body.isString()) {
            slots.add(new Slot("body", body.stringValue(), this::withBody));
        } else if (body != null) {
            addJsonSlots(body, operation.bodySchema(), JsonPointer.empty(), slots);
        }
        Map<String, String> all = new LinkedHashMap<>(parameters);
        for (JsonNode parameter : operation.allParameters()) {
            if (isText(parameter.get("schema"))) {
                all.putIfAbsent(parameter.get("name").stringValue(), "");
            }
        }
        all.forEach((name, value) -> slots.add(new Slot(name, value, text -> withParameter(name, text))));
        return slots;
    }

    private void addXmlSlots(String xml, List<Slot> slots) {
        XML_TEXT.matcher(xml)
                .results()
                .forEach(element -> slots.add(new Slot(
                        element.group(1),
                        element.group(2),
                        text -> withBody(xml.substring(0, element.start(2)) + text + xml.substring(element.end(2))))));
        int end = xml.lastIndexOf("</");
        properties(operation.bodySchema()).forEach((name, schema) -> {
            if (end > 0 && isText(schema) && !xml.contains("<" + name + ">")) {
                slots.add(new Slot(
                        name,
                        "",
                        text -> withBody(
                                "%s<%s>%s</%2$s>%s".formatted(xml.substring(0, end), name, text, xml.substring(end)))));
            }
        });
    }

    /** @param node a missing node if only the schema has it */
    private void addJsonSlots(JsonNode node, JsonNode reference, JsonPointer at, List<Slot> slots) {
        JsonNode schema = operation.document().resolve(reference);
        if (node.isString() || node.isMissingNode() && isText(schema)) {
            slots.add(new Slot(at.toString(), node.asString(""), text -> withJson(at, text)));
        } else if (node.isArray() || schema.has("items")) {
            addJsonSlots(node.path(0), schema.path("items"), at.appendIndex(0), slots);
        } else {
            Map<String, JsonNode> members = properties(schema);
            JsonNode others = schema.path("additionalProperties");
            node.propertyNames().forEach(name -> members.putIfAbsent(name, others));
            if (members.isEmpty() && isText(others)) {
                members.put("any", others);
            }
            members.forEach((name, member) -> addJsonSlots(node.path(name), member, at.appendProperty(name), slots));
        }
    }

    private RequestTemplate withJson(JsonPointer at, String text) {
        JsonNode changed = Objects.requireNonNull(body).deepCopy();
        if (at.last().mayMatchElement()) {
            ArrayNode list = changed.withArray(at.head());
            list.remove(0);
            list.insert(0, text);
        } else {
            ObjectNode object = changed.withObject(at.head());
            object.put(at.last().getMatchingProperty(), text);
        }
        return new RequestTemplate(api, operation, parameters, changed);
    }

    private Map<String, JsonNode> properties(JsonNode reference) {
        JsonNode schema = operation.document().resolve(reference);
        Map<String, JsonNode> properties = new LinkedHashMap<>();
        schema.path("allOf").forEach(part -> properties.putAll(properties(part)));
        schema.path("properties").forEachEntry(properties::put);
        return properties;
    }

    private boolean isText(JsonNode reference) {
        JsonNode schema = operation.document().resolve(reference);
        return schema.path("type").toString().contains("string")
                || schema.path("allOf").valueStream().anyMatch(this::isText)
                || schema.path("anyOf").valueStream().anyMatch(this::isText);
    }

    /**
     * The request, with a unit repeated in place of the {@link #FILLER} until the head or the body has its size.
     *
     * @param unit needs no escaping where it stands
     * @param bodyBytes the size of the body, unless the API allows less
     * @param fill replaces the placeholders of the examples
     */
    HttpRequest build(String server, String unit, int bodyBytes, UnaryOperator<String> fill) {
        boolean asForm = (api == ApiDocument.SNS || api == ApiDocument.MNS_MANAGEMENT)
                && operation.plainPath().equals("/");
        int headRoom = MAX_HEAD_BYTES - fill.apply(parameters.toString()).length() * 3;
        UnaryOperator<String> inHead =
                text -> text.contains(FILLER) ? text.replace(FILLER, "x".repeat(headRoom)) : text;

        HttpRequest.Builder request = HttpRequest.newBuilder().timeout(Duration.ofMinutes(1));
        String path = operation.path();
        StringJoiner query = new StringJoiner("&");
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            String value = fill.apply(parameter.getValue());
            String encoded = URLEncoder.encode(value, UTF_8).replace("+", "%20");
            switch (placeOf(parameter.getKey())) {
                case "path" -> path = path.replace("{" + parameter.getKey() + "}", encoded);
                case "query" -> query.add(parameter.getKey() + "=" + encoded);
                default -> request.header(parameter.getKey(), inHead.apply(value));
            }
        }
        path = path.replaceFirst("[?#].*", "");
        request.uri(URI.create(server + inHead.apply(asForm || query.length() == 0 ? path : path + "?" + query)));
        if (asForm) {
            return request.header("Content-Type", FORM)
                    .POST(filled(query.toString(), unit, bodyBytes))
                    .build();
        }
        String method = operation.method().toUpperCase(Locale.ROOT);
        if (body == null) {
            return request.method(method, BodyPublishers.noBody()).build();
        }
        return request.header("Content-Type", operation.bodyType())
                .method(
                        method,
                        filled(fill.apply(body.isString() ? body.stringValue() : body.toString()), unit, bodyBytes))
                .build();
    }

    /** {@code path}, {@code header}, or {@code query} for anything else. */
    String placeOf(String parameter) {
        return operation.allParameters().stream()
                .filter(each -> each.get("name").stringValue().equals(parameter))
                .map(each -> each.get("in").stringValue())
                .findFirst()
                .orElse("query");
    }

    private HttpRequest.BodyPublisher filled(String text, String unit, int bodyBytes) {
        String[] parts = text.split(FILLER, -1);
        if (parts.length == 1) {
            return BodyPublishers.ofString(text);
        }
        int room = Math.min(bodyBytes, maxBodyBytes()) - text.getBytes(UTF_8).length;
        byte[] filler = FILLERS.computeIfAbsent(
                unit,
                any -> unit.repeat(ApiRequest.MAX_BODY_BYTES / unit.length()).getBytes(UTF_8));
        return BodyPublishers.concat(
                BodyPublishers.ofString(parts[0]),
                BodyPublishers.ofByteArray(filler, 0, room - room % unit.length()),
                BodyPublishers.ofString(parts[1]));
    }

    /** Frees the memory of the fillers, which are kept because creating them takes as long as sending them. */
    static void forgetFillers() {
        FILLERS.clear();
    }

    private int maxBodyBytes() {
        return switch (api) {
            case OCI_QUEUE -> 512 << 10;
            case MNS, MNS_JSON -> 1 << 20;
            case MNS_MANAGEMENT -> 128 << 10;
            case SQS, SNS, LAMBDA, CONSOLE, TEST_TOOLS, SERVER -> ApiRequest.MAX_BODY_BYTES;
        };
    }
}
