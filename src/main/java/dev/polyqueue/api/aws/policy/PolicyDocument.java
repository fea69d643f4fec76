package dev.polyqueue.api.aws.policy;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.protocol.Json;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A policy whose statements AddPermission and RemovePermission edit. The rest of the document stays as it is. */
public final class PolicyDocument {

    private static final String STATEMENT = "Statement";
    private static final String LABEL = "Sid";

    private final ObjectNode document;
    private final ArrayNode statements;

    /** @throws tools.jackson.core.JacksonException if the text is not JSON */
    public PolicyDocument(String json) {
        PolicyElement policy = PolicyElement.parse(json);
        List<PolicyElement> existing = policy.get(STATEMENT).items();
        document = policy.value() instanceof ObjectNode members ? members : JsonNodeFactory.instance.objectNode();
        statements = document.putArray(STATEMENT);
        existing.forEach(statement -> statements.add(statement.value()));
    }

    /** A policy without statements. */
    public static PolicyDocument empty(String id) {
        return new PolicyDocument("{\"Version\":\"2008-10-17\",\"Id\":" + Json.write(id) + "}");
    }

    /** The number of statements. */
    public int size() {
        return statements.size();
    }

    public boolean has(String label) {
        return statements.valueStream().anyMatch(statement -> hasLabel(statement, label));
    }

    /**
     * Appends a statement that allows accounts to use actions.
     *
     * @param actions without the prefix of the service
     */
    public void allow(String label, List<String> accounts, List<String> actions, Arn resource) {
        List<String> principals = accounts.stream()
                .map(account -> new Arn(resource.partition(), "iam", "", account, "root").toString())
                .toList();
        String prefix = resource.service().toUpperCase(Locale.ROOT) + ":";
        List<String> names = actions.stream().map(action -> prefix + action).toList();
        ObjectNode statement = statements.addObject().put(LABEL, label).put("Effect", "Allow");
        statement.putObject("Principal").putPOJO("AWS", oneOrAll(principals));
        statement.putPOJO("Action", oneOrAll(names)).put("Resource", resource.toString());
    }

    /** Removes the statements with a label; false if there is none. */
    public boolean remove(String label) {
        int before = size();
        return statements.removeIf(statement -> hasLabel(statement, label)).size() < before;
    }

    public String toJson() {
        return Json.write(document);
    }

    private static boolean hasLabel(JsonNode statement, String label) {
        return label.equals(statement.path(LABEL).stringValue(null));
    }

    private static Object oneOrAll(List<String> values) {
        return values.size() == 1 ? values.getFirst() : values;
    }
}
