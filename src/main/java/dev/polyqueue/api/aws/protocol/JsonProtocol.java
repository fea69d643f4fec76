package dev.polyqueue.api.aws.protocol;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.platform.http.JsonBody;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.exc.MismatchedInputException;

/** AWS JSON 1.0 (SQS contract sections 1.1 to 1.3). */
public final class JsonProtocol implements Protocol {

    public static final String CONTENT_TYPE = "application/x-amz-json-1.0";

    private static final byte[] NO_PARAMETERS = {'{', '}'};
    private static final byte[] NO_OUTPUT = {};

    private record ErrorBody(
            @JsonProperty("__type") String type,
            @JsonProperty("message") String message) {}

    /**
     * Binds a request body to a record, ignoring unknown members.
     *
     * @throws AwsException if the body is neither empty nor a JSON object, or a value has the wrong type
     */
    public static <T> T bind(byte[] body, Class<T> type) {
        try (JsonParser parser = JsonBody.open(body.length == 0 ? NO_PARAMETERS : body)) {
            T parameters = read(parser, type);
            if (parser.nextToken() != null) {
                throw AwsError.NOT_JSON.exception();
            }
            return parameters;
        } catch (JacksonException _) {
            throw AwsError.NOT_JSON.exception();
        }
    }

    private static <T> T read(JsonParser parser, Class<T> type) {
        JsonToken first = parser.nextToken();
        if (first != JsonToken.START_OBJECT) {
            throw first == null ? AwsError.NOT_JSON.exception() : AwsJsonMapper.unexpected(first, type);
        }
        try {
            return AwsJsonMapper.INSTANCE.readValue(parser, type);
        } catch (MismatchedInputException mismatch) {
            JsonToken found = Objects.requireNonNullElse(parser.currentToken(), JsonToken.NOT_AVAILABLE);
            throw AwsJsonMapper.unexpected(found, mismatch.getTargetType());
        }
    }

    /** The value of the {@code x-amzn-query-error} header, from which SDKs read the error code. */
    public static String queryError(ErrorResponse error) {
        return error.shape().code() + ";" + error.fault();
    }

    @Override
    public String contentType() {
        return CONTENT_TYPE;
    }

    @Override
    public byte[] result(String action, @Nullable Object result, String requestId) {
        return result == null ? NO_OUTPUT : AwsJsonMapper.INSTANCE.writeValueAsBytes(result);
    }

    @Override
    public byte[] error(ErrorResponse error, String requestId) {
        return AwsJsonMapper.INSTANCE.writeValueAsBytes(
                new ErrorBody(error.shape().type(), error.message()));
    }
}
