package dev.polyqueue.provisioning;

import java.util.List;
import java.util.Map;

/**
 * A queue, topic or function of a template, which tests can name by its logical ID.
 *
 * @param name the physical name
 * @param environment a function's variables. Queue URLs have the form that they have on AWS
 * @param unresolved for each variable without a value, where and why. The key {@link #ALL_VARIABLES} means that not
 *     even the variables' names are known
 */
public record TemplateResource(
        Kind kind, String logicalId, String name, Map<String, String> environment, Map<String, String> unresolved) {

    public static final String ALL_VARIABLES = "";

    public enum Kind {
        QUEUE,
        TOPIC,
        FUNCTION
    }

    /** The logical ID, and the same without the hash that the CDK appends, if it has one. */
    public List<String> aliases() {
        String withoutHash = logicalId.replaceFirst("(?<=.)[0-9A-F]{8}$", "");
        return withoutHash.equals(logicalId) ? List.of(logicalId) : List.of(logicalId, withoutHash);
    }
}
