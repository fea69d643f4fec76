package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.NearMiss;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.spelling.Spelling;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The body of a successful invocation, read as a partial batch response (contract section 4). It is read as a stream,
 * because a tree of 6 MB of JSON could fill the heap.
 *
 * @param failed the IDs of the messages that failed; all of them if the response is invalid
 * @param reason why they failed
 * @param misspelling such as "batch_item_failures instead of batchItemFailures"; null if no key is nearly right
 */
record BatchResponse(
        Set<String> failed,
        String reason,
        boolean isValid,
        @Nullable String misspelling) {

    private static final String FAILURES = "batchItemFailures";
    private static final String IDENTIFIER = "itemIdentifier";
    private static final String INVALID = "the function did not return a valid batch response: ";
    private static final int MAX_QUOTED_LENGTH = 100;

    /** Fails the whole batch. */
    static BatchResponse failure(Set<String> batch, String reason) {
        return new BatchResponse(batch, reason, false, null);
    }

    /** @param batch the IDs of the messages in the event */
    static BatchResponse read(byte[] body, Set<String> batch) {
        try (JsonParser json = JsonBody.scan(body)) {
            BatchResponse response = readResponse(json, batch);
            require(json.nextToken() == null, "it is not JSON");
            return response;
        } catch (JacksonException _) {
            return failure(batch, INVALID + "it is not JSON");
        } catch (InvalidResponseException invalid) {
            return new BatchResponse(batch, INVALID + invalid.getMessage(), false, invalid.misspelling);
        }
    }

    private static BatchResponse readResponse(JsonParser json, Set<String> batch) {
        Set<String> failed = new HashSet<>();
        Key failures = new Key(FAILURES);
        JsonToken first = json.nextToken();
        if (first != null && first != JsonToken.VALUE_NULL) {
            require(first == JsonToken.START_OBJECT, "it is not an object");
            for (String name = json.nextName(); name != null; name = json.nextName()) {
                JsonToken value = json.nextToken();
                if (failures.matches(name) && value != JsonToken.VALUE_NULL) {
                    require(value == JsonToken.START_ARRAY, FAILURES + " is not a list");
                    while (json.nextToken() != JsonToken.END_ARRAY) {
                        failed.add(readItem(json, batch));
                    }
                } else {
                    json.skipChildren();
                }
            }
        }
        return new BatchResponse(failed, "the function listed it in " + FAILURES, true, failures.misspelling());
    }

    private static String readItem(JsonParser json, Set<String> batch) {
        require(json.currentToken() == JsonToken.START_OBJECT, "an item is not an object");
        Key identifier = new Key(IDENTIFIER);
        String id = "";
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            JsonToken value = json.nextToken();
            if (identifier.matches(name) && value == JsonToken.VALUE_STRING) {
                id = json.getString();
            }
            json.skipChildren();
        }
        if (id.isEmpty()) {
            throw new InvalidResponseException("an item has no " + IDENTIFIER, identifier.misspelling());
        }
        require(
                batch.contains(id),
                StringUtils.abbreviate(id, MAX_QUOTED_LENGTH) + " is not a messageId in this batch");
        return id;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new InvalidResponseException(otherwise, null);
        }
    }

    /** Looks for a key among an object's names, and remembers a name that is nearly right. */
    private static final class Key {

        private final String wanted;
        private boolean found;
        private @Nullable String alike;

        Key(String wanted) {
            this.wanted = wanted;
        }

        boolean matches(String name) {
            if (name.equals(wanted)) {
                found = true;
                return true;
            }
            if (alike == null && Spelling.isAlike(name, wanted)) {
                alike = name;
            }
            return false;
        }

        @Nullable
        String misspelling() {
            return found || alike == null ? null : NearMiss.quote(alike) + " instead of " + wanted;
        }
    }

    private static final class InvalidResponseException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final @Nullable String misspelling;

        InvalidResponseException(String why, @Nullable String misspelling) {
            super(why, null, false, false);
            this.misspelling = misspelling;
        }
    }
}
