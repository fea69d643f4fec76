package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.protocol.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Parses the attributes whose values are JSON documents (contract section 3.2). */
public final class JsonAttribute {

    private JsonAttribute() {}

    /**
     * @param name of the attribute, for the error
     * @throws InvalidAttributeException if the text is not exactly one JSON value, or is too long
     */
    public static JsonNode parse(String name, String text) {
        try {
            return Json.readTree(text);
        } catch (JacksonException e) {
            // SNS quotes Jackson 2, which calls properties fields
            String reason = String.valueOf(e.getOriginalMessage()).replace("property name", "field name");
            throw SnsError.invalidAttribute(name + ": failed to parse JSON. " + reason);
        }
    }
}
