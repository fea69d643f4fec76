package dev.polyqueue.api.aws.lambda.invoke;

import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Recognises the JSON object with which a runtime reports a handler's error. */
final class ErrorObject {

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    private @Nullable String type;
    private @Nullable String message;
    private boolean hasOtherMembers;

    private ErrorObject() {}

    /**
     * Returns {@code errorType: errorMessage}; empty if the body is no error object. One that is cut off or malformed
     * is judged by its beginning, since taking an error for a success would delete messages.
     */
    static Optional<String> describe(byte[] body) {
        ErrorObject error = new ErrorObject();
        // The reader replaces bytes that are not UTF-8, at which the parser would stop.
        try (JsonParser parser = JSON.createParser(
                ObjectReadContext.empty(),
                new InputStreamReader(new ByteArrayInputStream(body), StandardCharsets.UTF_8))) {
            error.read(parser);
        } catch (JacksonException _) {
            return error.description();
        }
        return error.description();
    }

    private void read(JsonParser parser) {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            return;
        }
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (name.equals("errorMessage")) {
                message = "";
                if (parser.nextToken() == JsonToken.VALUE_STRING) {
                    message = parser.getString();
                }
            } else {
                hasOtherMembers = true;
                if (parser.nextToken() == JsonToken.VALUE_STRING && name.equals("errorType")) {
                    type = parser.getString();
                }
            }
            parser.skipChildren();
        }
    }

    private Optional<String> description() {
        if (type != null) {
            return Optional.of(message == null || message.isEmpty() ? type : type + ": " + message);
        }
        return hasOtherMembers ? Optional.empty() : Optional.ofNullable(message);
    }
}
