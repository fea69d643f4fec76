package dev.polyqueue.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that tests cover the wire contracts, and writes the list of each API's tests to {@code target/conformance}.
 * Run it with {@code -Dconformance.write=true} to update the totals in {@code docs/conformance.md}.
 */
class ConformanceTest {

    private static final Path PAGE = Path.of("docs/conformance.md");
    private static final Pattern TOTALS = Pattern.compile("(?m)^\\| API \\|.*\\n(\\|.*\\n)+");

    private static final ConformanceList SQS = new ConformanceList(
            "sqs",
            "Amazon SQS",
            "aws.sqs",
            "Section 6 lists mistakes that other emulators have made, and section 7 holds the acceptance checks.");
    private static final ConformanceList OCI = new ConformanceList(
            "oci-queue",
            "OCI Queue",
            "oci",
            "Section 7 lists common pitfalls, and sections that start with A, B or C are acceptance checks.");
    private static final ConformanceList MNS = new ConformanceList(
            "mns",
            "Alibaba Cloud MNS",
            "mns",
            "Section 8 lists common pitfalls. Sections that start with A are acceptance checks, those with M are in"
                    + " `spec/mns-open.md`, and those with J are in `spec/smq-json.md`.");
    private static final ConformanceList SNS = new ConformanceList(
            "sns",
            "Amazon SNS",
            "aws.sns",
            "Section 9 describes what frameworks need, and section 10 holds the acceptance checks."
                    + " `FaultToleranceIT` covers check 10.4.");
    private static final ConformanceList LAMBDA =
            new ConformanceList("lambda", "AWS Lambda", "aws.lambda", "Section 8 holds the acceptance checks.");
    private static final List<ConformanceList> ALL = List.of(SQS, OCI, MNS, SNS, LAMBDA);

    @BeforeAll
    static void writeTheLists() throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "conformance"));
        for (ConformanceList list : ALL) {
            Files.writeString(directory.resolve(list.fileName()), list.markdown());
        }
    }

    @Test
    void testsNameOnlySectionsThatExist() {
        assertThat(ALL)
                .allSatisfy(list -> assertThat(list.unknown()).as(list.title()).isEmpty());
    }

    @Test
    void everySqsTrapAndAcceptanceCheckHasATest() {
        assertThat(SQS.notCovered()).noneMatch(section -> section.startsWith("6.") || section.startsWith("7."));
    }

    @Test
    void everyOciTrapAndAcceptanceCheckHasATest() {
        assertThat(OCI.notCovered())
                .filteredOn(section -> section.matches("7\\..*|[ABC]\\d+"))
                .as("traps that only concern clients")
                .containsExactly("7.19", "7.26");
    }

    @Test
    void everySectionOfTheOtherContractsHasATest() {
        assertThat(MNS.notCovered()).as("MNS").isEmpty();
        assertThat(LAMBDA.notCovered()).as("Lambda").isEmpty();
        assertThat(SNS.notCovered()).as("SNS, whose 10.4 is the fault test").isSubsetOf("10.4");
    }

    @Test
    void thePageHasTheCurrentTotals() throws IOException {
        if (Boolean.getBoolean("conformance.write")) {
            Files.writeString(PAGE, TOTALS.matcher(Files.readString(PAGE)).replaceFirst(totals()));
        }
        assertThat(PAGE)
                .content()
                .as("run this test with -Dconformance.write=true to update %s", PAGE)
                .contains(totals());
    }

    private static String totals() {
        StringBuilder table = new StringBuilder("""
                | API | Tests | Recorded | Asserted | Documented | Reported | Observed | Assumed |
                | --- | --: | --: | --: | --: | --: | --: | --: |
                """);
        for (ConformanceList list : ALL) {
            table.append(row("[%s](../spec/%s)".formatted(list.title(), list.fileName()), list.evidence()));
        }
        List<Evidence> all =
                ALL.stream().flatMap(list -> list.evidence().stream()).toList();
        return table + row("Total", all);
    }

    private static String row(String label, List<Evidence> tests) {
        StringBuilder row = new StringBuilder("| " + label + " | " + tests.size() + " |");
        for (Evidence evidence : Evidence.values()) {
            row.append(' ').append(Collections.frequency(tests, evidence)).append(" |");
        }
        return row + "\n";
    }
}
