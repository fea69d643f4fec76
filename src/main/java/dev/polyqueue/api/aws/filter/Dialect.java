package dev.polyqueue.api.aws.filter;

import tools.jackson.databind.JsonNode;

/**
 * How an API's patterns differ from EventBridge's. Equal dialects share compiled patterns. Each method may refuse a
 * pattern, with an {@link InvalidPatternException} or the API's own error.
 */
public interface Dialect {

    /** Parses a pattern's text. */
    JsonNode read(String text);

    /** Checks one of a key's conditions, before its syntax is checked. */
    default void checkCondition(JsonNode condition) {}

    /** Checks the measures of a pattern whose syntax is right. */
    default void checkSize(EventPattern.Size size) {}

    /** Whether {@code "exists": true} holds for {@code null} and the empty string. */
    default boolean emptyValuesExist() {
        return true;
    }
}
