package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

class JsonBodyTest {

    @Test
    void aSyntaxErrorSaysNothingAboutTheParser() {
        JacksonException notJson =
                catchThrowableOfType(JacksonException.class, () -> new JsonMapper().readTree("{\"a\": 1"));

        assertThat(JsonBody.syntaxError(notJson))
                .isEqualTo("Unexpected end-of-input: expected close marker for Object");
    }
}
