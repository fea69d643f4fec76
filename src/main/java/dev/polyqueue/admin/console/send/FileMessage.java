package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.InputErrors;
import dev.polyqueue.admin.console.send.ImportReader.FileEntry;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.JsonBody;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * A message of a file, and what the file says about its past.
 *
 * @param api the API that it comes from; null if it was written by hand
 * @param id the ID that it had there
 * @param identity the same for each time that it was received; null unless the file can have it more than once
 */
record FileMessage(
        FilePlace place,
        OutgoingMessage message,
        @Nullable String api,
        @Nullable String id,
        boolean wasReceived,
        boolean isDeadLetter,
        @Nullable Long identity) {

    /** The fields of an export that a send ignores, and the one that marks the format of SQS. */
    private static final Set<String> FACTS = Set.of("api", "id", "receiveCount", "deadLetterSource", "error", "Body");

    /** @throws InvalidRequestException if the entry is in neither our format nor that of SQS */
    static FileMessage parse(FileEntry entry, JsonMapper json) {
        FilePlace place = entry.place();
        Map<String, String> facts = JsonBody.scalars(entry.json().getBytes(StandardCharsets.UTF_8), FACTS);
        String error = facts.getOrDefault("error", "");
        if (error.startsWith(MessageExport.INCOMPLETE)) {
            throw new InvalidRequestException(place + ": " + FilePlace.shorten(error));
        }
        try (JsonParser parser = JsonBody.open(entry.json())) {
            if (facts.containsKey("Body")) {
                return json.readValue(parser, ReceivedSqsMessage.class).at(place);
            }
            OutgoingMessage message = json.readValue(parser, OutgoingMessage.class);
            if (message.body() == null) {
                throw place.notAMessage("The message has no body");
            }
            return new FileMessage(
                    place,
                    message,
                    facts.get("api"),
                    facts.get("id"),
                    !facts.getOrDefault("receiveCount", "0").equals("0"),
                    facts.containsKey("deadLetterSource"),
                    null);
        } catch (JacksonException invalid) {
            throw place.notAMessage(InputErrors.ofJson("message", invalid));
        }
    }
}
