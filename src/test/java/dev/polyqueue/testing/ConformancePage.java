package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import dev.polyqueue.testing.Contract.Evidence;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The conformance page of an API. Lists which statements of the wire contract are tested, and the evidence for each.
 * The sections of the contract are read from a test resource with a number and a title per line.
 */
public final class ConformancePage {

    /** A test and the sections that it covers in part. */
    private record Fact(JavaMethod test, List<String> sections, Evidence evidence) {}

    private static final Set<String> TESTS = Set.of("Test", "ParameterizedTest", "RepeatedTest", "Property");

    private static final Path README = Path.of("README.md");

    /** The file name of each page and what the README calls its API, in the README's order. */
    private static final List<Map.Entry<String, String>> README_NAMES = List.of(
            Map.entry("sqs", "SQS"),
            Map.entry("oci-queue", "OCI Queue"),
            Map.entry("mns", "MNS"),
            Map.entry("sns", "SNS"),
            Map.entry("lambda", "Lambda triggers"));

    /** A row of the table at the top of a page: a kind of evidence and its number of tests. */
    private static final Pattern COUNT_ROW = Pattern.compile("^\\| ([a-z]+) \\| (\\d+) \\|", Pattern.MULTILINE);

    private static final Map<String, String> SPELLINGS = pairs("/conformance/spellings.txt", " = ");

    private final String title;
    private final String legend;
    private final Path file;
    private final Map<String, String> titles;
    private final List<Fact> facts;

    private ConformancePage(String title, String legend, Path file, Map<String, String> titles, List<JavaClass> tests) {
        this.title = title;
        this.legend = legend;
        this.file = file;
        this.titles = titles;
        this.facts = tests.stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(ConformancePage::isTest)
                .map(ConformancePage::fact)
                .filter(fact -> !fact.sections().isEmpty())
                .sorted(Comparator.comparing((Fact fact) -> name(fact.test())))
                .toList();
    }

    /**
     * Reads the sections and the tests of an API.
     *
     * @param api the name in file names, such as {@code sqs}
     * @param title the service's name, for the page's title
     * @param legend full sentences that explain any special section numbers
     * @param tests the package of the tests, including its subpackages
     */
    public static ConformancePage of(String api, String title, String legend, String tests) {
        List<JavaClass> types = TestClasses.in(tests).stream()
                .filter(type -> type.getSimpleName().matches(".*(Test|IT)"))
                .toList();
        Path file = Path.of("docs", "conformance", api + ".md");
        return new ConformancePage(title, legend, file, pairs("/conformance/" + api + "-sections.txt", " "), types);
    }

    /** Reads a key and a value from each line of a resource, in order. Skips blank lines and comments. */
    private static Map<String, String> pairs(String resource, String separator) {
        Map<String, String> pairs = new LinkedHashMap<>();
        try (InputStream in = ConformancePage.class.getResourceAsStream(resource)) {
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

    /**
     * Fails if the page or the README's counts are outdated. With {@code -Dconformance.write=true}, writes them first.
     */
    public void assertCurrent() throws IOException {
        synchronized (ConformancePage.class) { // the tests of all pages share the README
            assertContent(file, text());
            assertContent(README, readme());
        }
    }

    private static void assertContent(Path file, String text) throws IOException {
        if (Boolean.getBoolean("conformance.write")) {
            Files.writeString(file, text);
        }
        assertThat(file)
                .as("run this test with -Dconformance.write=true to update %s", file)
                .content()
                .isEqualTo(text);
    }

    /** The README with current counts, which come from the pages. */
    private static String readme() throws IOException {
        List<String> links = new ArrayList<>();
        Map<Evidence, Integer> totals = new EnumMap<>(Evidence.class);
        for (Map.Entry<String, String> api : README_NAMES) {
            String page = "docs/conformance/" + api.getKey() + ".md";
            Matcher row = COUNT_ROW.matcher(Files.readString(Path.of(page)));
            int tests = 0;
            while (row.find()) {
                int count = Integer.parseInt(row.group(2));
                totals.merge(Evidence.valueOf(row.group(1).toUpperCase(Locale.ROOT)), count, Integer::sum);
                tests += count;
            }
            links.add("[%d for %s](%s)".formatted(tests, api.getValue(), page));
        }
        int recorded = totals.getOrDefault(Evidence.RECORDED, 0);
        int assumed = totals.getOrDefault(Evidence.ASSUMED, 0);
        int others = totals.values().stream().mapToInt(Integer::intValue).sum() - recorded - assumed;
        String last = links.remove(links.size() - 1);
        String readme =
                withRow(Files.readString(README), "Conformance tests", String.join(", ", links) + " and " + last);
        return withRow(
                readme,
                "Evidence for those tests",
                recorded + " are based on recordings of real SQS and SNS, " + others
                        + " on documentation, SDKs, public reports or other projects' tests, and " + assumed
                        + " on our own assumptions or choices");
    }

    private static String withRow(String readme, String label, String value) {
        String start = "| " + label + " |";
        Pattern row = Pattern.compile("^" + Pattern.quote(start) + ".*$", Pattern.MULTILINE);
        assertThat(row.matcher(readme).results())
                .as("rows in %s that start with %s", README, start)
                .hasSize(1);
        return row.matcher(readme).replaceFirst(Matcher.quoteReplacement(start + " " + value + " |"));
    }

    /** The section numbers that tests name but the contract does not have. */
    public List<String> unknown() {
        return facts.stream()
                .flatMap(fact -> fact.sections().stream())
                .filter(section -> !titles.containsKey(section) && !titles.containsKey(section + ".1"))
                .distinct()
                .toList();
    }

    /** The sections that no test covers. */
    public List<String> notCovered() {
        return titles.keySet().stream().filter(section -> of(section).isEmpty()).toList();
    }

    private String text() {
        List<String> lines = new ArrayList<>(List.of(
                "# " + title + " conformance tests",
                "",
                "This page lists the %d tests that check Polyqueue against its [wire contract](../../spec/%s), our written"
                        .formatted(facts.size(), file.getFileName()),
                "description of how the real service behaves. The tests run against Polyqueue, not against the real service. The",
                "evidence for each test tells you how we know that the real service behaves the same way.",
                "",
                "| Evidence | Tests | Meaning |",
                "| --- | --- | --- |"));
        for (Evidence evidence : Evidence.values()) {
            long count =
                    facts.stream().filter(fact -> fact.evidence() == evidence).count();
            lines.add("| " + word(evidence) + " | " + count + " | " + meaning(evidence) + " |");
        }
        lines.addAll(List.of(
                "",
                "The tests are grouped by contract section, and cover %d of %d sections. A test that covers more than one section"
                        .formatted(titles.size() - notCovered().size(), titles.size()),
                "appears under each of them.",
                legend,
                "",
                "This page is generated from the tests' `@Contract` annotations, so don't edit it by hand.",
                "[CONTRIBUTING.md](../../CONTRIBUTING.md) explains how to update it."));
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

    private static String meaning(Evidence evidence) {
        return switch (evidence) {
            case RECORDED -> "The behavior appears in a recording of the real service.";
            case ASSERTED -> "Another project's test asserts the behavior and passes on the real service.";
            case DOCUMENTED -> "The vendor's documentation or API model describes the behavior.";
            case REPORTED -> "A public bug report or another secondhand source describes the behavior.";
            case OBSERVED -> "We learned the behavior by running an SDK or client, or by reading its code.";
            case ASSUMED -> "We inferred or chose the behavior, or the contract cites no source for it.";
        };
    }

    private static String word(Evidence evidence) {
        return evidence.name().toLowerCase(Locale.ROOT);
    }
}
