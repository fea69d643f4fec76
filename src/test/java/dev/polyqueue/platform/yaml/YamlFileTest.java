package dev.polyqueue.platform.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestSize;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

@Timeout(value = 180, threadMode = ThreadMode.SEPARATE_THREAD)
class YamlFileTest {

    private static final String SAMPLE = """
            defaults: &a {b: 012, c: [1.5, yes, "x\\ty", 'z']}
            list: &b
              - <<: *a
                d: !Ref ${e} # why
              - |
                text
            more: {<<: [*a, {f: *b}]}
            """;

    private static final List<String> PIECES = List.of(
            (" |  |\t|\n|\r|\r\n|\n  |: |:|- |? |,|[|]|{|}|#|'|\"|\\|>|&a |&b |*a|*b|<<|<<: |!|! |!!int |!!null |!!merge |!<"
                            + "|%|%FF|\n---\n|\n...\n|%YAML 1.1\n|%YAML 99999999999.1\n|\"\\UFFFFFFFF\"|\"\\uD83D\"|~|0x|1e9999999999"
                            + "|\0|\u007f|\u0085|\u00a0|\u201c|\u2028|\uFEFF|\uD83D|\uDE00|\uD83D\uDE00|Resources: ")
                    .split("\\|"));

    private final Problems problems = new Problems();

    private @Nullable Value read(String text) {
        return new YamlFile("f", problems).read(text);
    }

    private String json(String text) {
        Value value = read(text);
        assertThat(problems.lines()).isEmpty();
        return JsonMapper.shared().writeValueAsString(value == null ? null : value.plain());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a: ${STAGE}                             | {"a":"${STAGE}"}
            a: !Sub ${Name}                         | {"a":{"!Sub":"${Name}"}}
            a: [012345678901, 000000000000, 0, 07]  | {"a":["012345678901","000000000000",0,7]}
            a: [0.5, 0x1F, !!int 010, yes, 1_000]   | {"a":[0.5,31,10,"yes","1_000"]}
            a:\\tb                                  | {"a":"b"}
            a: 'b'\\t# c                            | {"a":"b"}
            a: b\\n\\t\\nc: d                       | {"a":"b","c":"d"}
            \\t{"a":\\n\\t \\t1}                    | {"a":1}
            a: b\\r\\nc: >\\r\\n  d\\r\\n  e\\r\\n  | {"a":"b","c":"d e\\n"}
            a: b\\rc: d                             | {"a":"b","c":"d"}
            %YAML 1.1\\n---\\na: b\\n...\\n         | {"a":"b"}
            ---\\n# c\\n---\\na: b\\n---\\n         | {"a":"b"}
            a: 5\u00a0km or \u201cso\u201d          | {"a":"5\u00a0km or \u201cso\u201d"}
            a: "\u201cb\u201d"                      | {"a":"\u201cb\u201d"}
            Resources: \u201cb\u201d                | {"Resources":"\u201cb\u201d"}
            """)
    void aValueIsReadAsItsAuthorMeantIt(String text, String expected) {
        assertThat(json(text.translateEscapes())).isEqualTo(expected);
    }

    @Test
    void anEmojiMayBeAnywhere() {
        for (int before = 1_015; before < 1_030; before++) {
            assertThat(json("#" + "x".repeat(before) + "\uD83D\uDE00\na: b")).isEqualTo("{\"a\":\"b\"}");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ```yaml\\na: b\\n```           | f:1:1: not valid YAML: a value cannot start with a backtick
            a:\\n\\tb: c                   | f:2:1: not valid YAML: a tab is not allowed here
            a:\\n-\\tb: c                  | f:2:4: not valid YAML: a tab is not allowed here
            a: b\\n---\\nc: d              | f:3:1: a second document starts here
            a: b\\r\\nc: d\\32             | f:2:5: not valid YAML: the character U+001A is not allowed
            a\\0:\\0                       | f:1:2: not valid YAML: the character U+0000 is not allowed. If the file is UTF-16
            a:\\n\u00a0\u00a0b: c          | f:2:1: this has a special space (U+00A0 NO-BREAK SPACE)
            Resources:\\n\u00a0\u00a0b: c  | f:2:1: this has a special space (U+00A0 NO-BREAK SPACE)
            a: b\u00a0# c                  | f:1:4: this has a special space (U+00A0 NO-BREAK SPACE)
            a: [b\u200b]                   | f:1:5: this has a special space (U+200B ZERO WIDTH SPACE)
            - a:\u00a0b                    | f:1:3: this has a special space (U+00A0 NO-BREAK SPACE)
            a: \u201cb\u201d               | f:1:4: this has a curly quotation mark (U+201C
            a: b\\nc:\u00a0d\\ne: f        | Line 2 has a special space (U+00A0 NO-BREAK SPACE)
            a: \u201cb: c\u201d            | Line 1 has a curly quotation mark (U+201C
            """)
    void aCauseThatAnEditorHidesIsNamedEvenInASecretFile(String text, String expected) {
        for (boolean secret : new boolean[] {false, true}) {
            Problems found = new Problems();
            new YamlFile("f", found, secret).read(text.translateEscapes());
            assertThat(found.lines()).singleElement().asString().contains(expected);
        }
    }

    @Test
    void aMessageShowsASpecialSpace() {
        problems.add(Location.of("f"), "unknown key \"a\u00a0\"");
        assertThat(problems.texts()).containsExactly("unknown key \"a\\u00a0\"");
    }

    @Test
    void whatIsWrittenIsReadBackUnchanged() {
        Map<String, ?> file = Map.of(
                "\u00a0a",
                List.of("\u201cb\u201d", "c\u00a0", "007", "${D}", "yes", "~", "<<", "\uFEFFe", "f\u200b", 7L));
        Value read = read(YamlWriter.write(file));
        assertThat(problems.lines()).isEmpty();
        assertThat(read).isNotNull().extracting(Value::plain).isEqualTo(file);
    }

    @Test
    void thousandsOfMappingsMayMergeTheSameDefaults() {
        assertThat(json("- &d {a: 1, b: 2}\n" + "- {<<: *d, b: 3}\n".repeat(5_000)))
                .isEqualTo("[{\"a\":1,\"b\":2}" + ",{\"b\":3,\"a\":1}".repeat(5_000) + "]");
    }

    @Test
    void mergesCountTowardTheLimitBeforeTheyAreMade() {
        String keys = IntStream.range(0, 30_000).mapToObj(n -> "k" + n).collect(Collectors.joining(", "));
        assertThat(read("- &d {" + keys + "}\n" + "- <<: *d\n".repeat(100_000))).isNull();
        assertThat(problems.lines()).containsExactly("f:3:7: the aliases in the file expand to too much data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[%s]", "{a: %s}"})
    void aFileMayHave500Levels(String level) {
        String text = "b";
        for (int depth = 0; depth < 500; depth++) {
            text = level.formatted(text);
        }
        assertThat(read(text)).isNotNull().extracting(Value::plain).isNotNull();
        assertThat(read(level.formatted(text))).isNull();
        assertThat(problems.texts()).containsExactly("the file is nested too deeply; the limit is 500 levels");
    }

    @Test
    void anAliasAddsItsOwnLevels() {
        String deep = "[".repeat(300) + "%s" + "]".repeat(300);
        assertThat(read("- &a " + deep.formatted("b") + "\n- " + deep.formatted("*a")))
                .isNull();
        assertThat(problems.lines()).singleElement().asString().startsWith("f:2:303: the file is nested too deeply");
    }

    @Test
    void aFileMayHaveThreeMebibytesOfCharacters() {
        String longest = "x".repeat(3 << 20);
        assertThat(Value.text(read(longest))).hasSize(longest.length());
        assertThat(read(longest + "x")).isNull();
        assertThat(problems.lines()).containsExactly("f: the file must not be longer than 3145728 characters");
    }

    /** A request is parsed twice, so it must also agree with a file. */
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
    void noTextCrashesOrHangsTheReader() {
        Random random = new Random(130);
        int accepted = 0;
        int rounds = TestSize.of(20_000, 200_000);
        for (int round = 0; round < rounds; round++) {
            StringBuilder text = new StringBuilder(random.nextInt(4) == 0 ? "" : SAMPLE);
            for (int edits = 1 + random.nextInt(6); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, at + random.nextInt(3), PIECES.get(random.nextInt(PIECES.size())));
            }
            accepted += isAccepted(text.toString()) ? 1 : 0;
        }
        assertThat(accepted).isBetween(rounds / 20, rounds - rounds / 20);
    }

    private static boolean isAccepted(String text) {
        Problems ofFile = new Problems();
        Problems ofRequest = new Problems();
        try {
            Value file = new YamlFile("f", ofFile).read(text);
            assertThat(new YamlFile("f", ofRequest).readFromRequest(text)).isEqualTo(file);
            assertThat(ofRequest.count() == 0).isEqualTo(ofFile.count() == 0);
            if (file != null) {
                JsonSize.writeAtMost(YamlFile.MAX_REQUEST_CHARS, file.plain());
            }
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError(JsonMapper.shared().writeValueAsString(text), failure);
        }
        return ofFile.count() == 0;
    }
}
