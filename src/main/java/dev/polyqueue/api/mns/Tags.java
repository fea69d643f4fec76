package dev.polyqueue.api.mns;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import java.util.Map;

/** The limits on the tags of queues and topics (management contract section 4). */
public final class Tags {

    /** The maximum length of a key or a value. */
    private static final int MAX_LENGTH = 128;

    private static final int MAX_COUNT = 20;

    private Tags() {}

    /** @throws MnsException if a resource cannot have these tags */
    public static Map<String, String> check(Map<String, String> tags) {
        if (tags.size() > MAX_COUNT) {
            throw MnsErrors.invalidArgument("A queue or topic must not have more than " + MAX_COUNT + " tags");
        }
        tags.forEach((key, value) -> {
            if (key.isEmpty() || key.length() > MAX_LENGTH || value.length() > MAX_LENGTH) {
                throw MnsErrors.invalidArgument(
                        "A tag must have a key, and at most " + MAX_LENGTH + " characters in its key and in its value");
            }
        });
        return tags;
    }
}
