package dev.polyqueue.admin.testtools.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.MessageBodies;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentMatcherTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"a":1e1}                                | 10.00
            {"a":true}                               | true
            {"a":null}                               | null
            {"a":"007"}                              | 007
            {"a":"1 2"}                              | 1 2
            {"a":""}                                 | ``
            {"a":{"a":1,"b":[2.0]}}                  | {"b": [2], "a": 1}
            {"specversion":"1.0","data":{"a":1}}     | 1
            {"TopicArn":"t","Message":"{\\"a\\":1}"} | 1
            {"specversion":"1.0","datacontenttype":"text/plain","data":"{\\"a\\":1}"} | 1
            """)
    void aFieldMatchesTheSameJsonValue(String body, String expected) {
        assertThat(compare(body, expected)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"a":"1.10"}        | "1.1"   | false | body.a="1.10"
            {"a":1e1}           | 11      | false | body.a=1E+1
            {"a":10}            | ten     | false | body.a=10 (a number, not a string)
            {"a":10}            | ``      | false | body.a=10 (a number, not a string)
            {"a":10}            | [10]    | false | body.a=10 (a number, not an array)
            {"a":"null"}        | null    | true  | body.a="null" (a string, not null)
            {"a":"[1]"}         | [1]     | true  | body.a="[1]" (a string, not an array)
            {"a":{"b":"1"}}     | {"b":1} | true  | body.a={"b":"1"}
            {'a': 1}            | 1       | false | no body.a (the body is not a JSON object)
            {"specversion":"1.0","data":"{\\"a\\":1}"} | 1 | true | \
            body.a=1 only inside a JSON string inside a CloudEvent (it was serialized twice)
            """)
    void aDifferenceIsNamed(String body, String expected, boolean isOnlyInForm, String text) {
        assertThat(compare(body, expected).orElseThrow())
                .returns(text, Difference::text)
                .returns(isOnlyInForm, Difference::isOnlyInForm);
    }

    @Test
    void theMostSimilarFieldIsSuggested() {
        byte[] body = "{\"customerNo\":1,\"customer_id\":7}".getBytes(StandardCharsets.UTF_8);
        assertThat(new ContentMatcher(false).field(body, List.of("customerId"), MessageBodies.literal("7")))
                .map(Difference::text)
                .hasValue("no body.customerId (but it has body.customer_id)");
    }

    private static Optional<Difference> compare(String body, String expected) {
        return new ContentMatcher(false)
                .field(body.getBytes(StandardCharsets.UTF_8), List.of("a"), MessageBodies.literal(expected));
    }
}
