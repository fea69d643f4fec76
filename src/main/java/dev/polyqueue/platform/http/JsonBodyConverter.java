package dev.polyqueue.platform.http;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/** Spring's converter for JSON, except that it reads through {@link JsonBody}. */
final class JsonBodyConverter extends JacksonJsonHttpMessageConverter {

    JsonBodyConverter(JsonMapper mapper) {
        super(mapper);
    }

    @Override
    public Object read(ResolvableType type, HttpInputMessage message, @Nullable Map<String, Object> hints)
            throws IOException {
        try (JsonParser parser = JsonBody.openWithShortStrings(message.getBody().readAllBytes())) {
            return getMapper().readValue(parser, getMapper().constructType(type.getType()));
        } catch (JacksonException invalid) {
            throw new HttpMessageNotReadableException("The body is not valid", invalid, message);
        }
    }
}
