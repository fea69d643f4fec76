package dev.polyqueue.platform.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

class JsonBodyTest {

    @Test
    void aSyntaxErrorSaysNothingAboutTheParser() {
        JacksonException notJson =
                catchThrowableOfType(JacksonException.class, () -> new JsonMapper().readTree("{\"a\": 1"));

        assertThat(JsonBody.syntaxError(notJson))
                .isEqualTo("Unexpected end-of-input: expected close marker for Object");
    }

    /** Jackson's table of names would let callers fill the heap, with 50 kB for each of thousands of names. */
    @Test
    void namesAreNotKeptBetweenDocuments() {
        String json = "{\"name\":1}";
        List<Supplier<JsonParser>> parsers = List.of(
                () -> JsonBody.open(json),
                () -> JsonBody.open(json.getBytes(UTF_8)),
                () -> JsonBody.scan(json),
                () -> JsonBody.scan(json.getBytes(UTF_8)));

        assertThat(parsers)
                .allSatisfy(parser ->
                        assertThat(firstName(parser)).isEqualTo("name").isNotSameAs(firstName(parser)));
    }

    private static String firstName(Supplier<JsonParser> source) {
        try (JsonParser parser = source.get()) {
            parser.nextToken();
            return parser.nextName();
        }
    }

    @Test
    void routingSeesTheSameMembersAsBinding() {
        byte[] body = "{\"x\":{\"a\":1},\"b\":[],\"c\":1,\"c\":null,\"d\":1,\"\\u0064\":\"last\"}".getBytes(UTF_8);

        assertThat(JsonBody.scalars(body, Set.of("a", "b", "c", "d"))).isEqualTo(Map.of("d", "last"));
        assertThat(Stream.of("a", "b", "c", "d").filter(name -> JsonBody.hasMember(body, name)))
                .containsExactly("b", "d");
    }
}
