package dev.polyqueue.admin.console.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.condition.Operator;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which JSON fields meet a condition. */
class ComparisonTest {

    private static boolean matches(String condition, String body) {
        return new Comparison(Condition.parse(condition)).testBody(body.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            body.a = 4711                 | {"a": 4711}                  | true
            body.a = 4711                 | {"a": "4711"}                | true
            body.a = "4711"               | {"a": 4711}                  | true
            body.a = 4711                 | {"a": 4711.0}                | true
            body.a = 4711.0               | {"a": 4.711E3}               | true
            body.a = 1e3                  | {"a": 1000}                  | true
            body.a = 4711                 | {"a": 47110}                 | false
            body.a = 007                  | {"a": 7}                     | true
            body.a = 007                  | {"a": "007"}                 | true
            body.a = 7                    | {"a": "007"}                 | false
            body.a = 1.1                  | {"a": "1.10"}                | false
            body.a = 9007199254740993     | {"a": 9007199254740992}      | false
            body.a > 9007199254740992     | {"a": 9007199254740993}      | true
            body.a < 1e999999999          | {"a": 123456789012345678901} | true
            body.a >= 1000                | {"a": 999.99}                | false
            body.a >= 1000                | {"a": "1000.00"}             | true
            body.a > 9                    | {"a": 10}                    | true
            body.a < .5                   | {"a": -1}                    | true
            body.a < 5                    | {"a": "few"}                 | false
            body.a < 5                    | {"a": null}                  | false
            body.a < 5                    | {"b": 1}                     | false
            body.a != 1                   | {"a": 2}                     | true
            body.a != 1                   | {"a": "nine"}                | true
            body.a != 1                   | {"a": 1.0}                   | false
            body.a != 1                   | {"b": 2}                     | false
            body.a != 1                   | no JSON                      | false
            body.a != 1                   | {"a": null}                  | false
            body.a != 1                   | {"a": [1]}                   | false
            body.a != 1                   | {"a": {"id": 1}}             | false
            body.a != []                  | {"a": [1]}                   | true
            body.a != null                | {"a": false}                 | true
            body.a = null                 | {"a": null}                  | true
            body.a != ""                  | {"a": ""}                    | false
            body.a = Zürich               | {"a": "Z\\u00fcrich"}        | true
            body.a = zürich               | {"a": "Zürich"}              | false
            body.$.a[1].b = 2             | {"a": [{}, {"b": 2}]}        | true
            body.[0] = 2                  | [2]                          | true
            body.$.a = 2                  | {"$": {"a": 2}, "a": 3}      | true
            body.id != 1                  | {"specversion": "1.0", "id": "x", "data": {"id": 1}} | false
            """)
    void aFieldMatchesByItsValue(String condition, String body, boolean expected) {
        assertThat(matches(condition, body)).isEqualTo(expected);
        assertThat(matches(condition, Base64.getEncoder().encodeToString(body.getBytes(StandardCharsets.UTF_8))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            body.a >= 1,000         | needs a number
            body.a < 2027-01-05     | needs a number
            attribute.a > NaN       | needs a number
            body.a > 1e99999999999  | needs a number
            body.a[*].b = 1         | one field
            body.a.*.b = 1          | one field
            body.a..b = 1           | one field
            body.a. = 1             | one field
            """)
    void aConditionThatNothingCouldMeetIsRefused(String condition, String reason) {
        assertThatThrownBy(() -> matches(condition, "{}")).hasMessageContaining(reason);
    }

    @Property(tries = 500, seed = "149")
    void numbersAreComparedByValueHoweverTheyAreWritten(
            @ForAll @LongRange(min = Long.MIN_VALUE + 1, max = Long.MAX_VALUE - 1) long digits,
            @ForAll @IntRange(min = -1, max = 1) int difference,
            @ForAll @IntRange(min = -8, max = 8) int scale,
            @ForAll @IntRange(min = -8, max = 8) int exponent,
            @ForAll Operator operator) {
        String typed = BigDecimal.valueOf(digits, scale).toPlainString();
        String stored =
                BigDecimal.valueOf(digits + difference, scale + exponent).toPlainString() + "e" + exponent;
        boolean expected = operator == Operator.NOT_EQUAL
                ? difference != 0
                : operator.toString().indexOf("<=>".charAt(difference + 1)) >= 0;

        assertThat(matches("body.a" + operator + typed, "{\"a\":" + stored + "}"))
                .isEqualTo(expected);
        assertThat(matches("body.b" + operator + typed, "{\"a\":" + stored + "}"))
                .isFalse();
    }
}
