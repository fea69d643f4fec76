package dev.polyqueue.api.aws.filter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class MemberIndexTest {

    private static final Dialect DIALECT = JsonMapper.shared()::readTree;

    /** "Aa" and "BB" have the same hash code. */
    private static final List<String> NAMES = List.of("a", "a", "\\u0061", "b", "Aa", "BB", "a.b", "b.a", "", "é😀");

    private static final List<String> SCALARS = List.of("1", "1.0", "-2e3", "true", "null", "\"x\"", "\"\\\"},\"");

    private static final List<String> CONDITIONS = List.of(
            "1",
            "true",
            "null",
            "\"x\"",
            "{\"prefix\": \"x\"}",
            "{\"suffix\": \"y\"}",
            "{\"numeric\": [\"<\", 0]}",
            "{\"anything-but\": \"x\"}",
            "{\"exists\": true}",
            "{\"exists\": false}");

    private final Random random = new Random(131);
    private final FilterDeadline deadline = new FilterDeadline(Patience.TIMEOUT);

    @Test
    void anIndexedDocumentMatchesLikeOneThatIsReadWhole() {
        int matches = 0;
        int documents = TestSize.of(300, 5_000);
        for (int i = 0; i < documents; i++) {
            String json = space() + object(MemberIndex.MAX_LEVELS + 1) + space();
            Element indexed = Element.ofObject(json).orElseThrow();
            Element whole = Element.replacing(json, "unused", Element.ofString(""));
            assertThat(shown(indexed, Set.of("a", "b", "Aa", "BB", "", "é😀")))
                    .as("document %d", i)
                    .isEqualTo(shown(whole, Set.of("a", "b", "Aa", "BB", "", "é😀")));
            for (int j = 0; j < 10; j++) {
                EventPattern pattern = EventPattern.of(pattern(3), DIALECT);
                boolean expected = pattern.matches(whole, deadline);
                assertThat(pattern.matches(indexed, deadline))
                        .as("%s in document %d", pattern.json(), i)
                        .isEqualTo(expected);
                assertThat(pattern.explainMismatch(indexed, true, deadline))
                        .isEqualTo(pattern.explainMismatch(whole, true, deadline));
                matches += expected ? 1 : 0;
            }
        }
        assertThat(matches).as("both outcomes are common").isBetween(documents / 2, documents * 9);
    }

    @Test
    void aVisitorIsAskedOnlyAboutTheMembersThatItWants() {
        String many = joined(3_000, i -> "\"key" + i + "\": " + i);
        Element document = Element.ofObject("{\"a\": {" + many + ", \"b\": 7}, " + many + "}")
                .orElseThrow();
        List<String> asked = new ArrayList<>();
        List<String> shown = new ArrayList<>();

        document.showTo(new Recorder("", Set.of("a", "b"), asked, shown), deadline);

        assertThat(asked).containsExactly("a", "b");
        assertThat(shown).containsExactly("/a/b=7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "key%d"})
    void anObjectWithVeryManyMembersIsReadWhole(String name) {
        String json = "{" + joined(20_000, i -> "\"" + name.formatted(i) + "\": 0") + ", \"a\": 1}";

        assertThat(EventPattern.of("{\"a\": [1]}", DIALECT)
                        .matches(Element.ofObject(json).orElseThrow(), deadline))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",}", "}}", "} 1", ", \"b\": }", ", \"b\": {\"c\": \"\\x\"}}", ", \"b\": [1}}"})
    void aLargeDocumentMustBeValidToItsEnd(String end) {
        assertThat(Element.ofObject("{\"a\": \"" + "x".repeat(MemberIndex.LARGE) + '"' + end))
                .isEmpty();
    }

    /** Every value that a visitor sees, with its path, in any order. */
    private List<String> shown(Element document, Set<String> wanted) {
        List<String> shown = new ArrayList<>();
        document.showTo(new Recorder("", wanted, new ArrayList<>(), shown), deadline);
        Collections.sort(shown);
        return shown;
    }

    private record Recorder(String path, Set<String> wantedMembers, List<String> asked, List<String> shown)
            implements Visitor {

        @Override
        public void value(JsonScalar value) {
            shown.add(path + "=" + value);
        }

        @Override
        public @Nullable Visitor member(String name) {
            asked.add(name);
            return wantedMembers.contains(name) ? new Recorder(path + "/" + name, wantedMembers, asked, shown) : null;
        }

        @Override
        public void item(Consumer<Visitor> members) {
            members.accept(new Recorder(path + "[]", wantedMembers, asked, shown));
        }
    }

    private String object(int depth) {
        int members = random.nextInt(30) == 0 ? 100 : random.nextInt(6);
        int below = members == 100 ? 0 : depth - 1;
        return "{" + joined(members, i -> space() + name() + space() + ":" + space() + value(below) + space()) + "}";
    }

    private String name() {
        return '"' + (random.nextInt(100) == 0 ? "a." + longText() : oneOf(NAMES)) + '"';
    }

    private String value(int depth) {
        return switch (random.nextInt(depth <= 0 ? 4 : 8)) {
            case 0 -> '"' + longText() + '"';
            case 1, 2, 3 -> oneOf(SCALARS);
            case 4 -> "[" + joined(random.nextInt(3), i -> value(depth - 1)) + "]";
            default -> object(depth);
        };
    }

    /** Makes members that are just below and just above the size of a large one. */
    private String longText() {
        return "x".repeat(MemberIndex.LARGE - random.nextInt(24)) + "y";
    }

    private String space() {
        return random.nextInt(200) == 0 ? " ".repeat(MemberIndex.LARGE) : oneOf(List.of("", "", " ", "\r\n\t"));
    }

    private String pattern(int depth) {
        List<String> names = new ArrayList<>(List.of("a", "b", "Aa", "BB", "é😀"));
        Collections.shuffle(names, random);
        return "{"
                + joined(
                        1 + random.nextInt(2),
                        i -> '"' + names.get(i) + "\":"
                                + (depth > 1 && random.nextBoolean()
                                        ? pattern(depth - 1)
                                        : "[" + oneOf(CONDITIONS) + "]"))
                + "}";
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String joined(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(","));
    }
}
