package dev.polyqueue.api.aws.lambda.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.filter.InvalidPatternException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class MessageFilterTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"body":{"kind":["order"]}}            | {"kind":"order"}  | true
            {"body":{"kind":["order"]}}            | {"kind":"refund"} | false
            {"body":{"kind":["order"]}}            | order             | false
            {"body":{"kind":[{"exists":false}]}}   | {}                | true
            {"body":{"kind":[{"exists":false}]}}   | plain             | false
            {"body":["plain"]}                     | plain             | true
            {"body":["[1]"]}                       | [1]               | true
            {"body":[{"prefix":"{"}]}              | {"kind":"order"}  | false
            {"body":[{"exists":false}]}            | {"kind":"order"}  | false
            {"awsRegion":["us-east-1"]}            | {"kind":"order"}  | true
            {"awsRegion":["us-east-1"]}            | plain             | true
            {"awsRegion":["other"],"body":["a"]}   | a                 | false
            """)
    void aPatternMatchesOnlyBodiesOfItsOwnFormat(String pattern, String body, boolean expected) {
        assertThat(matches(body, pattern)).isEqualTo(expected);
    }

    @Test
    void oneMatchingPatternIsEnough() {
        assertThat(matches("b", "{\"body\":[\"a\"]}", "{\"body\":[\"b\"]}")).isTrue();
    }

    @Test
    void theLimitsOfSnsOnKeysDoNotApply() {
        String pattern = "{\"body\":" + members(20, "[1,2,3]") + "}";

        assertThat(matches(members(20, "2"), pattern)).isTrue();
    }

    @Test
    void aPatternWithTooManyCombinationsIsRefusedBeforeTheyAreListed() {
        String pattern = members(100, "{\"$or\":[{\"a\":[1]},{\"b\":[1]}]}");

        assertThatThrownBy(() -> MessageFilter.compile(List.of(pattern))).hasMessageContaining("too complex");
    }

    @Test
    void aShortPatternWhoseCombinationsWouldFillTheMemoryIsRefused() {
        String combinations = "{\"x\":" + members(9, "{\"$or\":[{\"a\":[1]},{\"b\":[1]}]}");
        String deepKeys = ",\"y\":" + members(20, "[1]").replace("k", ".".repeat(140)) + "}";

        assertThatThrownBy(() -> MessageFilter.compile(List.of(combinations + deepKeys)))
                .hasMessageContaining("too complex");
    }

    @Test
    void aLongListOfBranchesIsAccepted() {
        String branches =
                IntStream.range(0, 200).mapToObj(i -> "{\"k" + i + "\":[1]}").collect(Collectors.joining(","));

        assertThat(matches("{\"k199\":1}", "{\"body\":{\"$or\":[" + branches + "]}}"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{}", "{\"body\":1}", "{\"body\":[]}", "{\"body\":[{\"near\":1}]}"})
    void aMalformedPatternIsRefused(String pattern) {
        assertThatThrownBy(() -> MessageFilter.compile(List.of(pattern))).isInstanceOf(InvalidPatternException.class);
    }

    @Test
    void keysOtherThanTheBodyAreNamed() {
        MessageFilter filter = MessageFilter.compile(List.of("{\"kind\":[1],\"body\":[1]}", "{\"attributes.a\":[1]}"));

        assertThat(filter.otherKeys()).containsExactly("attributes", "kind");
    }

    private static String members(int count, String value) {
        return IntStream.range(0, count)
                .mapToObj(i -> "\"k" + i + "\":" + value)
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static boolean matches(String body, String... patterns) {
        String record = JsonMapper.shared().writeValueAsString(Map.of("body", body, "awsRegion", "us-east-1"));
        return MessageFilter.compile(List.of(patterns))
                .matches(record, body, new FilterDeadline(Duration.ofMinutes(1)));
    }
}
