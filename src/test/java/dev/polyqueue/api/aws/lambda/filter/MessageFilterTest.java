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
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.event.ruler.Machine;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"exists":true}
            {"exists":false}
            "ab"
            5
            -0.5
            12345678901234567891
            null
            true
            {"exactly":"ab"}
            {"prefix":"a"}
            {"suffix":"b"}
            {"equals-ignore-case":"éB"}
            {"prefix":{"equals-ignore-case":"É"}}
            {"suffix":{"equals-ignore-case":"B"}}
            {"equals-ignore-case":"straße"}
            {"equals-ignore-case":"STRASSE"}
            {"equals-ignore-case":"i"}
            {"equals-ignore-case":"İ"}
            {"prefix":{"equals-ignore-case":"straß"}}
            {"prefix":{"equals-ignore-case":"i"}}
            {"suffix":{"equals-ignore-case":"aße"}}
            {"suffix":{"equals-ignore-case":"I"}}
            {"anything-but":{"equals-ignore-case":"straße"}}
            {"anything-but":{"equals-ignore-case":["straße","i"]}}
            {"wildcard":"*a*b"}
            {"anything-but":"ab"}
            {"anything-but":[5,6]}
            {"anything-but":{"equals-ignore-case":"AB"}}
            {"anything-but":{"equals-ignore-case":["AB","éb"]}}
            {"anything-but":{"prefix":["a","É"]}}
            {"anything-but":{"suffix":["B","5"]}}
            {"anything-but":{"wildcard":["a*","*B"]}}
            {"numeric":["=",5]}
            {"numeric":["<",5]}
            {"numeric":["<=",0]}
            {"numeric":[">=",0]}
            {"numeric":[">",-0.5,"<=",5e0]}
            {"cidr":"192.0.2.9/25"}
            {"cidr":"2001:db8::/32"}
            """)
    void aConditionMeansWhatItDoesInEventRuler(String condition) throws Exception {
        String pattern = "{\"body\":{\"f\":[" + condition + "]}}";
        Machine ruler = Machine.builder().build();
        ruler.addRule("rule", pattern);
        String values = """
                null true "true" "" [] {"a":1} "ab" "AB" "abc" "éb" "ÉB" "5" 5 5.0 50e-1 5.00001 0 -0.0 -0.5 1e400
                12345678901234567891 "192.0.2.127" "192.0.2.128" "2001:DB8::1" "2001:db9::" ":::"
                "straße" "STRASSE" "strasse" "STRAßE" "STRASSEN" "HAUPTSTRASSE" "i" "I" "ı" "İ" "i\u0307"
                """;
        SoftAssertions softly = new SoftAssertions();

        for (String value : values.strip().split("\\s", -1)) {
            String body = "{\"f\":" + value + "}";
            boolean expected =
                    !ruler.rulesForJSONEvent("{\"body\":" + body + "}").isEmpty();
            softly.assertThat(matches(body, pattern)).as(value).isEqualTo(expected);
        }
        softly.assertAll();
    }

    /** Event Ruler turns each half of a surrogate pair into a question mark. */
    @Test
    void anEmojiMatchesItselfWhenCaseIsIgnored() {
        assertThat(matches("A😀", "{\"body\":[{\"equals-ignore-case\":\"a😀\"}]}"))
                .isTrue();
        assertThat(matches("bA😀", "{\"body\":[{\"suffix\":{\"equals-ignore-case\":\"a😀\"}}]}"))
                .isTrue();
    }

    @Test
    void aPatternCanLookAtBothTheRecordAndItsJsonBody() {
        String pattern = "{\"awsRegion\":[\"us-east-1\"],\"body\":{\"kind\":[1]}}";

        assertThat(matches("{\"kind\":1}", pattern)).isTrue();
        assertThat(matches("{\"kind\":2}", pattern)).isFalse();
    }

    @Test
    void theDeadlineCoversPatternsForAnotherFormat() {
        MessageFilter filter = MessageFilter.compile(List.of("{\"body\":{\"a\":[1]}}", "{\"body\":{\"b\":[1]}}"));

        assertThatThrownBy(() -> filter.matches("{}", "plain", new FilterDeadline(Duration.ofNanos(-1))))
                .isInstanceOf(FilterDeadline.ExceededException.class);
    }

    @Test
    void oneMatchingPatternIsEnough() {
        assertThat(matches("b", "{\"body\":[\"a\"]}", "{\"body\":[\"b\"]}")).isTrue();
    }

    @Test
    void snsKeyLimitsDoNotApply() {
        String pattern = "{\"body\":" + members(20, "[1,2,3]") + "}";

        assertThat(matches(members(20, "2"), pattern)).isTrue();
    }

    @Test
    void aPatternWithTooManyCombinationsIsRefusedBeforeTheyAreListed() {
        String pattern = members(100, "{\"$or\":[{\"a\":[1]},{\"b\":[1]}]}");

        assertThatThrownBy(() -> MessageFilter.compile(List.of(pattern))).hasMessage("Filter policy is too complex");
    }

    @Test
    void aShortPatternWithTooManyDottedNamesIsRefused() {
        String pattern = members(20, "[1]").replace("k", ".".repeat(140));

        assertThatThrownBy(() -> MessageFilter.compile(List.of(pattern))).hasMessage("Filter policy is too complex");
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
