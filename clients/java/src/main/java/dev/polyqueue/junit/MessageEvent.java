package dev.polyqueue.junit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Something that has happened to a message.
 *
 * @param type {@code sent}, {@code deduplicated}, {@code dropped}, {@code received}, {@code extended}, {@code released},
 *     {@code deadLettered}, {@code redriven}, {@code deleted}, {@code expired} or {@code purged}
 * @param time by the clock of the account
 * @param messageId null if unknown
 * @param messageGroup null if the message is in none
 * @param body null if the message was sent before the start of the server
 * @param attributes by name, in Base64 if they are binary
 * @param receiveCount how often the message had been received
 * @param client the address of the client that received the message, null for other events
 */
public record MessageEvent(
        String type,
        Instant time,
        String queue,
        @Nullable String messageId,
        @Nullable String messageGroup,
        @Nullable String body,
        Map<String, String> attributes,
        int receiveCount,
        @Nullable String client) {

    private static final int MAX_PRINTED = 200;

    static List<MessageEvent> all(JsonNode response) {
        List<MessageEvent> events = new ArrayList<>();
        response.required("events").forEach(event -> events.add(of(event)));
        return List.copyOf(events);
    }

    private static MessageEvent of(JsonNode json) {
        Map<String, String> attributes = new LinkedHashMap<>();
        json.path("attributes")
                .properties()
                .forEach(each -> attributes.put(each.getKey(), each.getValue().asText()));
        return new MessageEvent(
                json.required("type").asText(),
                Instant.parse(json.required("time").asText()),
                json.required("queue").asText(),
                json.path("messageId").textValue(),
                json.path("messageGroup").textValue(),
                json.path("body").textValue(),
                attributes,
                json.path("receiveCount").asInt(),
                json.path("client").textValue());
    }

    /** One line for people. */
    @Override
    public String toString() {
        String shown = body == null || body.length() <= MAX_PRINTED ? body : body.substring(0, MAX_PRINTED) + "...";
        return time + " " + queue + " " + type + (client == null ? "" : " by " + client) + " " + messageId + " "
                + shown;
    }
}
