package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.platform.http.JsonBody;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The body of a successful invocation, read as a partial batch response (contract section 4). It is read as a stream,
 * because a tree of 6 MB of JSON could fill the heap.
 *
 * @param failed the IDs of the messages that failed; all of them if the response is invalid
 * @param reason why they failed
 */
record BatchResponse(Set<String> failed, String reason, boolean isValid) {

    private static final String FAILURES = "batchItemFailures";
    private static final String IDENTIFIER = "itemIdentifier";
    private static final int MAX_QUOTED_LENGTH = 100;

    /** @param batch the IDs of the messages in the event */
    static BatchResponse read(byte[] body, Set<String> batch) {
        try (JsonParser json = JsonBody.scan(body)) {
            Set<String> failed = readResponse(json, batch);
            require(json.nextToken() == null, "it is not JSON");
            return new BatchResponse(failed, "the function listed it in " + FAILURES, true);
        } catch (JacksonException notJson) {
            return invalid("it is not JSON", batch);
        } catch (InvalidResponseException invalid) {
            return invalid(String.valueOf(invalid.getMessage()), batch);
        }
    }

    private static BatchResponse invalid(String why, Set<String> batch) {
        return new BatchResponse(batch, "the function did not return a valid batch response: " + why, false);
    }

    private static Set<String> readResponse(JsonParser json, Set<String> batch) {
        Set<String> failed = new HashSet<>();
        JsonToken first = json.nextToken();
        if (first == null || first == JsonToken.VALUE_NULL) {
            return failed;
        }
        require(first == JsonToken.START_OBJECT, "it is not an object");
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            JsonToken value = json.nextToken();
            if (name.equals(FAILURES) && value != JsonToken.VALUE_NULL) {
                require(value == JsonToken.START_ARRAY, FAILURES + " is not a list");
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    failed.add(readItem(json, batch));
                }
            } else {
                json.skipChildren();
            }
        }
        return failed;
    }

    private static String readItem(JsonParser json, Set<String> batch) {
        require(json.currentToken() == JsonToken.START_OBJECT, "an item is not an object");
        String id = "";
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            if (json.nextToken() == JsonToken.VALUE_STRING && name.equals(IDENTIFIER)) {
                id = json.getString();
            }
            json.skipChildren();
        }
        require(!id.isEmpty(), "an item has no " + IDENTIFIER);
        require(
                batch.contains(id),
                StringUtils.abbreviate(id, MAX_QUOTED_LENGTH) + " is not a messageId in this batch");
        return id;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new InvalidResponseException(otherwise);
        }
    }

    private static final class InvalidResponseException extends RuntimeException {

        private static final long serialVersionUID = 1;

        InvalidResponseException(String why) {
            super(why, null, false, false);
        }
    }
}
