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
 * @param unresolved the variables without a value. The key {@link #UNNAMED} stands for any whose names are unknown too
 * @param timeoutSeconds a function's {@code Timeout}; 0 for a queue or topic
 */
public record TemplateResource(
        Kind kind,
        String stack,
        String logicalId,
        String name,
        Map<String, String> environment,
        Map<String, Unresolved> unresolved,
        int timeoutSeconds) {

    public static final String UNNAMED = "";

    /**
     * @param key the key under which a test can supply the value; empty if none would help
     * @param reason where the value is missing, and why
     */
    public record Unresolved(String key, String reason) {}

    public enum Kind {
        QUEUE,
        TOPIC,
        FUNCTION
    }

    /** A queue or topic. */
    public TemplateResource(Kind kind, String stack, String logicalId, String name) {
        this(kind, stack, logicalId, name, Map.of(), Map.of(), 0);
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
