package dev.polyqueue.provisioning;

import java.util.Map;

/**
 * A queue file or template that a test has sent.
 *
 * @param name what error messages call it
 * @param parameters values for a template's parameters
 */
public record UploadedFile(String name, String text, Map<String, String> parameters) {

    /** The name of a file that was sent without one. */
    public static final String UNNAMED = "queues";

    public static UploadedFile of(String text) {
        return new UploadedFile(UNNAMED, text, Map.of());
    }
}
