package dev.polyqueue.platform.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.platform.http.InvalidRequestException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How conditions are read as people type them. */
class ConditionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            body.id=4711                      § body.id         § =  § 4711
            body.id = 4711                    § body.id         § =  § 4711
            body.id==4711                     § body.id         § =  § 4711
            ` body.id\u00a0!=\t4711 `         § body.id         § != § 4711
            body.amount>=1000                 § body.amount     § >= § 1000
            body.amount<-1                    § body.amount     § <  § -1
            body.amount <= '1e3'              § body.amount     § <= § 1e3
            attribute.tries > 3               § attribute.tries § >  § 3
            body.kind="error"                 § body.kind       § =  § error
            body.kind = 'an error'            § body.kind       § =  § an error
            body.kind=“error”                 § body.kind       § =  § error
            body.kind=„Fehler“                § body.kind       § =  § Fehler
            body.kind=‘error’                 § body.kind       § =  § error
            body.kind=" a "                   § body.kind       § =  § ` a `
            body.name="O'Brien"               § body.name       § =  § O'Brien
            body.name=O'Brien                 § body.name       § =  § O'Brien
            body.path="C:\\temp"              § body.path       § =  § C:\\temp
            body.first name=Jane Doe          § body.first name § =  § Jane Doe
            body.城市=Zürich 订单              § body.城市        § =  § Zürich 订单
            body.token=YQ==                   § body.token      § =  § YQ==
            body.token != YQ==                § body.token      § != § YQ==
            body.url=/a?b=1&state=2           § body.url        § =  § /a?b=1&state=2
            body.html=<b>a</b>                § body.html       § =  § <b>a</b>
            body.rule=a<3                     § body.rule       § =  § a<3
            body.rule='=>3'                   § body.rule       § =  § =>3
            body.name=Smith and Sons, Inc.    § body.name       § =  § Smith and Sons, Inc.
            body.name != 'a, b'               § body.name       § != § a, b
            body.city != New York             § body.city       § != § New York
            attribute.note=                   § attribute.note  § =  § ``
            attribute.note != ""              § attribute.note  § != § ``
            cause != lateDelete,released      § cause           § != § lateDelete,released
            search = 'order 42'               § search          § =  § order 42
            search="kind":"error"             § search          § =  § "kind":"error"
            search='"error"'                  § search          § =  § "error"
            search=\\"id\\"                   § search          § =  § \\"id\\"
            `bodyContains=order 4 `           § bodyContains    § =  § `order 4 `
            bodyContains = order 4            § bodyContains    § =  § order 4
            """)
    void aConditionIsReadAsItWasMeant(String typed, String name, String operator, String value) {
        Condition condition = Condition.parse(typed);

        assertThat(condition.name()).isEqualTo(name);
        assertThat(condition.operator()).hasToString(operator);
        assertThat(condition.value()).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            ``                               § no operator
            body.amount                      § In a shell
            body.id:4711                     § no operator
            body.amount ≥ 5                  § no operator
            =red                             § no name
            body. = red                      § no name
            id=4711                          § body.<field>
            Cause=none                       § probably cause
            group=other                      § cause, source
            'body.id=4711'                   § name must be
            body."first name"=Jane           § Only its value
            search=                          § no value
            search=''                        § no value
            body.id!=                        § no value
            body.amount >                    § no value
            body.id ~= 5                     § operator is unknown
            body.id ! = 5                    § operator is unknown
            body.id === 5                    § begins like an operator
            body.id !== 5                    § begins like an operator
            body.id =~ 5                     § begins like an operator
            body.id => 5                     § begins like an operator
            body.id =< -5                    § begins like an operator
            body.id <> 5                     § begins like an operator
            body.id = >= 5                   § begins like an operator
            body.kind="error                 § enclose the whole value
            body.kind="error'                § enclose the whole value
            body.kind="                      § enclose the whole value
            body.kind != "a" or "b"          § enclose the whole value
            body.kind=\\"error\\"            § no backslashes
            search="error"                   § could be part of the JSON
            body.a=1 AND cause=none          § several
            body.a=1&&b>2                    § several
            body.a=1,body.b=2                § several
            body.a != 1 cause=none           § several
            body.kind != a,b                 § several
            body.kind != a or b              § several
            body.kind != test*               § several
            state != inFlight                § takes only =
            search != x                      § takes only =
            cause > none                     § takes only = and !=
            """)
    void whatMayMeanSomethingElseIsRefusedWithTheForm(String typed, String reason) {
        assertThatThrownBy(() -> Condition.parse(typed))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContainingAll(typed, reason, "body.amount >= 1000");
    }

    @Test
    void aLongValueIsReadInLinearTimeAndQuotedInPart() {
        String value = "a body.b and ".repeat(80_000) + "c";

        assertThat(Condition.parse("attribute.error=" + value).value()).isEqualTo(value);
        assertThatThrownBy(() -> Condition.parse(value)).message().hasSizeLessThan(500);
    }

    @Property(tries = 500, seed = "149")
    void quotesKeepAnyValue(
            @ForAll
                    @Chars({'a', '1', ' ', '=', '<', '>', '!', '~', '"', ',', '\\', '\n', 'ü', '”'})
                    @StringLength(max = 8)
                    String value,
            @ForAll Operator operator,
            @ForAll @IntRange(max = 2) int spaces) {
        String symbol = " ".repeat(spaces) + operator + " ".repeat(spaces);

        assertThat(Condition.parse("body.a" + symbol + "'" + value + "'"))
                .isEqualTo(new Condition("body.a", operator, value));
    }

    @Property(tries = 2000, seed = "149")
    void anyTextIsRefusedOrKeepsWhatWasTyped(
            @ForAll @Chars({'a', '1', '.', ' ', '=', '<', '>', '!', '"', '\'', '\\', '“'}) @StringLength(max = 8)
                    String rest) {
        try {
            Condition condition = Condition.parse("body." + rest);
            assertThat(rest).contains(condition.operator().toString(), condition.value());
            assertThat(condition.name()).doesNotContain("=", "<", ">", "\"");
        } catch (InvalidRequestException refused) {
            assertThat(refused).hasMessageContaining("A condition is");
        }
    }
}
