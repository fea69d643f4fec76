package dev.polyqueue.platform.openapi;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** An OpenAPI document from the jar. */
public final class Document {

    private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "head", "patch", "options");
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(Dialects.getOpenApi31());

    private final JsonNode root;

    private Document(JsonNode root) {
        this.root = root;
    }

    public static Document of(ApiDocument document) {
        try (InputStream in = Document.class.getResourceAsStream(document.path())) {
            return new Document(YAMLMapper.shared().readTree(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Exists if the document is generated. */
    static Resource supplement(ApiDocument document) {
        return new ClassPathResource("openapi-supplements/" + document.id() + ".yaml");
    }

    JsonNode root() {
        return root;
    }

    /** Returns all operations, in the order in which Swagger UI shows them. */
    public List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        for (var path : root.get("paths").properties()) {
            for (var method : path.getValue().properties()) {
                if (METHODS.contains(method.getKey())) {
                    operations.add(new Operation(this, path.getKey(), method.getKey(), path.getValue()));
                }
            }
        }
        List<String> tags = root.get("tags").findValuesAsString("name");
        List<String> order = root.path(Supplement.OPERATION_ORDER)
                .valueStream()
                .map(JsonNode::stringValue)
                .toList();
        operations.sort(Comparator.comparingInt((Operation operation) ->
                        rank(tags, operation.node().at("/tags/0").stringValue()))
                .thenComparingInt(operation -> rank(order, operation.id())));
        return operations;
    }

    Operation operation(String id) {
        return operations().stream()
                .filter(operation -> operation.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** The source of each placeholder's value, by placeholder. */
    JsonNode placeholders() {
        return root.path("x-placeholders");
    }

    private static int rank(List<String> order, String name) {
        return order.contains(name) ? order.indexOf(name) : order.size();
    }

    /** Returns the node that a {@code $ref} points to, or the node itself if it has none. */
    JsonNode resolve(JsonNode node) {
        JsonNode reference = node.get("$ref");
        if (reference == null) {
            return node;
        }
        JsonNode found = root.at(reference.stringValue().substring(1));
        if (found.isMissingNode()) {
            throw new AssertionError("nothing at " + reference);
        }
        return resolve(found);
    }

    /** Returns all values that schemas list for properties with that name. */
    public Set<String> valuesOf(String property) {
        Set<String> values = new TreeSet<>();
        for (JsonNode schema : root.findValues(property)) {
            addValues(schema, values);
        }
        return values;
    }

    private void addValues(JsonNode schema, Set<String> values) {
        JsonNode whole = resolve(schema);
        whole.path("enum").forEach(value -> values.add(value.asString()));
        whole.path("anyOf").forEach(part -> addValues(part, values));
        if (whole.has("const")) {
            values.add(whole.get("const").asString());
        }
    }

    /**
     * Converts a body for validation against its schema: JSON is parsed, XML converted to JSON, all else taken as a
     * string.
     */
    JsonNode value(String type, JsonNode schema, String body) {
        if (resolve(schema).path("type").asString("").equals("string")) {
            return JsonNodeFactory.instance.stringNode(body);
        }
        if (type.endsWith("/xml")) {
            return new XmlContent(this).read(schema, body);
        }
        return type.contains("json") ? JsonMapper.shared().readTree(body) : JsonNodeFactory.instance.stringNode(body);
    }

    /** Converts an example in the same way. Examples are written in YAML, except for XML, which is a string. */
    JsonNode value(String type, JsonNode schema, JsonNode example) {
        return type.endsWith("/xml") ? value(type, schema, example.stringValue()) : example;
    }

    /** Validates a value against a schema, which may refer to others in the document. Returns the violations. */
    List<String> problems(JsonNode schema, JsonNode value) {
        ObjectNode whole = JsonNodeFactory.instance.objectNode();
        whole.putArray("allOf").add(schema);
        whole.set("components", root.get("components"));
        Schema compiled = SCHEMAS.getSchema(whole);
        return compiled
                .validate(value, context -> context.executionConfig(config -> config.formatAssertionsEnabled(true)))
                .stream()
                .map(Object::toString)
                .toList();
    }
}
