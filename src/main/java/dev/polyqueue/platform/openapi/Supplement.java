package dev.polyqueue.platform.openapi;

import dev.polyqueue.platform.dispatch.ApiController;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springdoc.core.customizers.RouterOperationCustomizer;
import org.springdoc.core.fn.RouterOperation;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.method.HandlerMethod;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Adds an introduction, examples and errors to a generated document. They are in the resource
 * {@code openapi-supplements/<id>.yaml}, which is merged into the document as a JSON Merge Patch (RFC 7396).
 *
 * <p>The resource has two keys in place of {@code paths}. {@code operations} holds a patch per operation ID, ordered so
 * that the examples can be tried in turn. Swagger UI keeps that order within each tag. {@code everyOperation} is a
 * patch that is applied to each operation first. Both kinds of patch may also contain:
 *
 * <ul>
 *   <li>{@code examples}: examples of the request body;
 *   <li>{@code parameters}: patches by parameter name. A patch with {@code in} or {@code $ref} adds a parameter;
 *   <li>{@code path}: a replacement path, because OpenAPI cannot distinguish operations by their query or body.
 * </ul>
 *
 * <p>Generation fails if the supplement names an operation or a parameter that the controllers do not have.
 */
final class Supplement implements RouterOperationCustomizer, OperationCustomizer, OpenApiCustomizer {

    /**
     * Matches a path variable. Its name may have a suffix that distinguishes operations: {@code
     * {queueName?peekonly=true}}.
     */
    private static final Pattern PATH_VARIABLE = Pattern.compile("\\{(([^}?#]+)[^}]*)}");

    /** The server's root, relative to {@code /v3/api-docs/<id>}. */
    private static final String SERVER = "../..";

    /**
     * The extension that lists the operation IDs in the supplement's order. The paths cannot express it, because the
     * methods of a path stay together and have a fixed order.
     */
    static final String OPERATION_ORDER = "x-operation-order";

    private final String resource;
    private final Supplier<JsonNode> content = SingletonSupplier.of(this::read);

    Supplement(String id) {
        this.resource = "openapi-supplements/" + id + ".yaml";
    }

    private JsonNode read() {
        try (InputStream in = new ClassPathResource(resource).getInputStream()) {
            return YAMLMapper.shared().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The handler method's name, capitalized in the cloud APIs to match their action names. */
    private static String operationId(HandlerMethod handler) {
        String name = handler.getMethod().getName();
        return AnnotatedElementUtils.hasAnnotation(handler.getBeanType(), ApiController.class)
                ? StringUtils.capitalize(name)
                : name;
    }

    @Override
    public RouterOperation customize(RouterOperation route, HandlerMethod handler) {
        JsonNode patch = content.get().path("operations").path(operationId(handler));
        route.setPath(patch.path("path").asString(route.getPath()));
        return route;
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod handler) {
        String summary = operation.getSummary();
        String description = operation.getDescription();
        if (summary != null && description != null && description.startsWith(summary)) {
            String rest = description.substring(summary.length()).strip();
            operation.summary(summary.replaceFirst("\\.$", "")).description(rest.isEmpty() ? null : rest);
        }
        return operation.operationId(operationId(handler));
    }

    @Override
    public void customise(OpenAPI api) {
        ObjectNode document = Json31.mapper().valueToTree(api);
        ObjectNode patch = (ObjectNode) content.get().deepCopy();
        JsonNode operations = patch.path("operations");
        List<String> order = List.copyOf(operations.propertyNames());
        List<String> unused = new ArrayList<>(order);
        Map<String, Integer> ranks = new TreeMap<>();
        ObjectNode paths = document.withObjectProperty("paths");
        for (var path : paths.properties()) {
            for (JsonNode operation : path.getValue()) {
                String id = operation.path("operationId").asString();
                unused.remove(id);
                ranks.merge(path.getKey(), order.contains(id) ? order.indexOf(id) : order.size(), Math::min);
                patch((ObjectNode) operation, patch.path("everyOperation"), false);
                patch((ObjectNode) operation, operations.path(id), true);
                declarePathVariables((ObjectNode) operation, path.getKey());
            }
        }
        if (!unused.isEmpty()) {
            throw new IllegalStateException(resource + " has operations that no controller has: " + unused);
        }
        ObjectNode sorted = document.putObject("paths");
        ranks.keySet().stream()
                .sorted(Comparator.comparing(ranks::get))
                .forEach(path -> sorted.set(path, paths.get(path)));
        document.putArray("servers").addObject().put("url", SERVER).put("description", "This server");
        order.forEach(document.putArray(OPERATION_ORDER)::add);
        merge(document, patch.without(List.of("operations", "everyOperation")));
        BeanUtils.copyProperties(Json31.mapper().treeToValue(document, OpenAPI.class), api, "specVersion");
    }

    /** @param isOwn whether the patch is specific to this operation, in which case an unknown parameter is an error */
    private void patch(ObjectNode operation, JsonNode patch, boolean isOwn) {
        if (patch.isObject()) {
            patchParameters(operation, patch.path("parameters"), isOwn);
            merge(operation, ((ObjectNode) patch).deepCopy().without(List.of("path", "parameters", "examples")));
            if (patch.has("examples")) {
                for (JsonNode media : operation.required("requestBody").required("content")) {
                    ((ObjectNode) media).set("examples", patch.get("examples"));
                }
            }
        }
    }

    private void patchParameters(ObjectNode operation, JsonNode patches, boolean isOwn) {
        ObjectNode byName = operation.objectNode();
        for (JsonNode parameter : operation.path("parameters")) {
            byName.set(parameter.path("name").asString(parameter.path("$ref").asString("")), parameter);
        }
        for (var entry : patches.properties()) {
            String name = entry.getKey();
            JsonNode patch = entry.getValue();
            if (patch.isNull()) {
                byName.remove(name);
            } else if (patch.has("$ref")) {
                byName.set(name, patch);
            } else if (byName.has(name) || patch.has("in")) {
                merge(byName.withObjectProperty(name).put("name", name), patch);
            } else if (isOwn) {
                throw new IllegalStateException(
                        resource + ": " + operation.get("operationId") + " has no parameter " + name);
            }
        }
        operation.remove("parameters");
        byName.forEach(parameter -> operation.withArrayProperty("parameters").add(parameter));
    }

    /**
     * Marks path variables as such. Springdoc treats all components of a parameter object as query parameters, but
     * Spring also binds path variables to them.
     */
    private static void declarePathVariables(ObjectNode operation, String path) {
        for (Matcher variable = PATH_VARIABLE.matcher(path); variable.find(); ) {
            for (JsonNode parameter : operation.path("parameters")) {
                if (parameter.path("name").asString("").equals(variable.group(2))) {
                    ((ObjectNode) parameter)
                            .put("name", variable.group(1))
                            .put("in", "path")
                            .put("required", true);
                }
            }
        }
    }

    private static void merge(ObjectNode target, JsonNode patch) {
        for (var entry : patch.properties()) {
            JsonNode value = entry.getValue();
            if (value.isNull()) {
                target.remove(entry.getKey());
            } else if (value.isObject() && !value.has("$ref") && target.get(entry.getKey()) instanceof ObjectNode old) {
                merge(old, value);
            } else {
                target.set(entry.getKey(), value.deepCopy());
            }
        }
    }
}
