package dev.polyqueue.docs;

import com.tngtech.archunit.core.domain.JavaMethod;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestClasses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Lists which statements of an API's wire contract are tested, and the evidence for each. The sections of the contract
 * are read from a test resource with a number and a title per line.
 */
final class ConformanceList {

    /** A test and the sections that it covers in part. */
    private record Fact(JavaMethod test, List<String> sections, Evidence evidence) {}

    private static final Set<String> TESTS = Set.of("Test", "ParameterizedTest", "RepeatedTest", "Property");

    private static final Map<String, String> SPELLINGS = pairs("/conformance/spellings.txt", " = ");

    private final String api;
    private final String title;
    private final String legend;
    private final Map<String, String> titles;
    private final List<Fact> facts;

    /**
     * Reads the sections and the tests of an API.
     *
     * @param api the name in file names, such as {@code sqs}
     * @param title the service's name
     * @param tests the package of the tests under {@code dev.polyqueue.api}, including its subpackages
     * @param legend full sentences that explain any special section numbers
     */
    ConformanceList(String api, String title, String tests, String legend) {
        this.api = api;
        this.title = title;
        this.legend = legend;
        this.titles = pairs("/conformance/" + api + "-sections.txt", " ");
        this.facts = TestClasses.in("dev.polyqueue.api." + tests).stream()
                .filter(type -> type.getSimpleName().matches(".*(Test|IT)"))
                .flatMap(type -> type.getMethods().stream())
                .filter(ConformanceList::isTest)
                .map(ConformanceList::fact)
                .filter(fact -> !fact.sections().isEmpty())
                .sorted(Comparator.comparing((Fact fact) -> name(fact.test())))
                .toList();
    }

    /** Reads a key and a value from each line of a resource, in order. Skips blank lines and comments. */
    private static Map<String, String> pairs(String resource, String separator) {
        Map<String, String> pairs = new LinkedHashMap<>();
        try (InputStream in = ConformanceList.class.getResourceAsStream(resource)) {
            new String(Objects.requireNonNull(in, resource).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(separator, 2))
                    .forEach(pair -> pairs.put(pair[0], pair[1]));
            return pairs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file name of both the contract and this list. */
    String fileName() {
        return api + ".md";
    }

    String title() {
        return title;
    }

    /** The evidence of each test. */
    List<Evidence> evidence() {
        return facts.stream().map(Fact::evidence).toList();
    }

    /** The section numbers that tests name but the contract does not have. */
    List<String> unknown() {
        return facts.stream()
                .flatMap(fact -> fact.sections().stream())
                .filter(section -> !titles.containsKey(section) && !titles.containsKey(section + ".1"))
                .distinct()
                .toList();
    }

    /** The sections that no test covers. */
    List<String> notCovered() {
        return titles.keySet().stream().filter(section -> of(section).isEmpty()).toList();
    }

    String markdown() {
        List<String> lines = new ArrayList<>(List.of(
                "# " + title + " conformance tests",
                "",
                "These %d tests cover %d of the %d sections of `spec/%s`."
                        .formatted(facts.size(), titles.size() - notCovered().size(), titles.size(), fileName()),
                "A test that covers several sections appears under each. `docs/conformance.md` explains the evidence.",
                legend));
        if (!notCovered().isEmpty()) {
            lines.addAll(List.of("", "## Not covered", ""));
            notCovered().forEach(section -> lines.add("- " + section + " " + titles.get(section)));
        }
        titles.forEach((section, title) -> addSection(lines, section, title));
        return String.join("\n", lines) + "\n";
    }

    private void addSection(List<String> lines, String section, String title) {
        List<Fact> tested = of(section);
        if (!tested.isEmpty()) {
            lines.addAll(List.of(
                    "", "## " + section + " " + title, "", "| Behavior | Evidence | Test |", "| --- | --- | --- |"));
            for (Fact fact : tested) {
                lines.add("| " + sentence(fact.test().getName()) + " | " + word(fact.evidence()) + " | `"
                        + name(fact.test()) + "` |");
            }
        }
    }

    private List<Fact> of(String section) {
        return facts.stream().filter(fact -> fact.sections().contains(section)).toList();
    }

    private static Fact fact(JavaMethod test) {
        return test.tryGetAnnotationOfType(Contract.class)
                .or(() -> test.getOwner().tryGetAnnotationOfType(Contract.class))
                .map(contract -> new Fact(test, List.of(contract.value()), contract.evidence()))
                .orElse(new Fact(test, List.of(), Evidence.ASSUMED));
    }

    private static boolean isTest(JavaMethod method) {
        return method.getAnnotations().stream()
                .anyMatch(annotation -> TESTS.contains(annotation.getRawType().getSimpleName()));
    }

    private static String name(JavaMethod test) {
        return test.getOwner().getSimpleName() + "." + test.getName();
    }

    private static String sentence(String testName) {
        String sentence = words(testName);
        for (Map.Entry<String, String> spelling : SPELLINGS.entrySet()) {
            sentence = sentence.replaceAll("\\b" + spelling.getKey() + "\\b", spelling.getValue());
        }
        return sentence;
    }

    private static String words(String camelCase) {
        return camelCase
                .replaceAll("(?<=[a-z])(?=[A-Z0-9])|(?<=[A-Z0-9])(?=[A-Z][a-z])|(?<=[0-9])(?=[A-Za-z])", " ")
                .toLowerCase(Locale.ROOT);
    }

    private static String word(Evidence evidence) {
        return evidence.name().toLowerCase(Locale.ROOT);
    }
}
