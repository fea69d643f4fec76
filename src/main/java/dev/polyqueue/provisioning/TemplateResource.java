package dev.polyqueue.provisioning;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A queue, topic or function of a template, which tests can name by its logical ID.
 *
 * @param stack the name of its stack; empty for a single template whose stack is unknown
 * @param name the physical name
 * @param environment a function's variables. Queue URLs have the form that they have on AWS
 * @param unresolved for each variable without a value, where and why. The key {@link #ALL_VARIABLES} means that not
 *     even the variables' names are known
 * @param timeoutSeconds a function's {@code Timeout}; 0 for a queue or topic
 */
public record TemplateResource(
        Kind kind,
        String stack,
        String logicalId,
        String name,
        Map<String, String> environment,
        Map<String, String> unresolved,
        int timeoutSeconds) {

    public static final String ALL_VARIABLES = "";

    public enum Kind {
        QUEUE,
        TOPIC,
        FUNCTION
    }

    /** The logical ID without the hash that the CDK appends. */
    public String shortId() {
        return logicalId.replaceFirst("(?<=.)[0-9A-F]{8}$", "");
    }

    /** The logical ID after the stack's name, such as {@code billing.Orders}. */
    public String qualifiedId() {
        return qualify(logicalId);
    }

    /** The logical ID and its short form, each without and with the stack's name. */
    public List<String> aliases() {
        return Stream.of(logicalId, shortId(), qualifiedId(), qualify(shortId()))
                .distinct()
                .toList();
    }

    private String qualify(String id) {
        return stack.isEmpty() ? id : stack + "." + id;
    }
}
