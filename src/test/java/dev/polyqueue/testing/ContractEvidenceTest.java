package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import dev.polyqueue.testing.Contract.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that no {@link Contract} annotation claims evidence that its sections do not have. Whether the mark is on the
 * very statement that the test asserts is for the reviewer to check.
 */
class ContractEvidenceTest {

    private static final Pattern HEADING = Pattern.compile("#+ (\\d+(?:\\.\\d+)?)\\.? ");
    private static final Pattern NUMBERED_ROW = Pattern.compile("\\| (\\d+) \\|");

    /** The text of each section, by the package that tests the contract, and then by section number. */
    private final Map<String, Map<String, String>> contracts = new HashMap<>();

    ContractEvidenceTest() throws IOException {
        read("aws", "sqs.md", "");
        read("aws.sns", "sns.md", "");
        read("aws.lambda", "lambda.md", "");
        read("oci", "oci-queue.md", "");
        read("mns", "mns.md", "");
        read("mns", "mns-open.md", "M");
        read("mns", "smq-json.md", "J");
    }

    @Test
    void everyAnnotationNamesASectionThatHasItsEvidence() {
        JavaClasses tests = TestClasses.in("dev.polyqueue.api");
        Map<String, Boolean> supported = new TreeMap<>();
        for (JavaClass type : tests) {
            type.tryGetAnnotationOfType(Contract.class)
                    .ifPresent(claim -> supported.put(type.getName(), isSupported(type, claim)));
            for (JavaMethod method : type.getMethods()) {
                method.tryGetAnnotationOfType(Contract.class)
                        .ifPresent(claim -> supported.put(method.getFullName(), isSupported(type, claim)));
            }
        }

        assertThat(supported).isNotEmpty();
        assertThat(supported.entrySet())
                .filteredOn(entry -> !entry.getValue())
                .extracting(Map.Entry::getKey)
                .as("@Contract annotations outside an API's package, or whose evidence is not marked in their sections")
                .isEmpty();
    }

    @Test
    void onlyTheMarksOfTheNamedSectionsCount() {
        assertThat(allowed("dev.polyqueue.api.aws.sqs", "5.5"))
                .containsExactly(Evidence.DOCUMENTED, Evidence.REPORTED, Evidence.ASSUMED);
        assertThat(allowed("dev.polyqueue.api.aws.lambda", "5"))
                .containsExactly(Evidence.DOCUMENTED, Evidence.OBSERVED, Evidence.ASSUMED);
        assertThat(allowed("dev.polyqueue.api.oci", "7.4", "A1")).containsExactly(Evidence.REPORTED, Evidence.ASSUMED);
        assertThat(allowed("dev.polyqueue.api.mns", "M3")).containsExactly(Evidence.OBSERVED, Evidence.ASSUMED);
        assertThat(allowed("dev.polyqueue.api.mns")).isEmpty();
        assertThat(allowed("dev.polyqueue.engine", "4.2")).isEmpty();
    }

    private boolean isSupported(JavaClass type, Contract claim) {
        return allowed(type.getPackageName(), claim.value()).contains(claim.evidence());
    }

    /** The evidence that a test in this package can claim for these sections. An assumption needs no mark. */
    private List<Evidence> allowed(String testPackage, String... numbers) {
        Map<String, String> sections = contracts.get(testPackage);
        if (sections == null) {
            int dot = testPackage.lastIndexOf('.');
            return dot < 0 ? List.of() : allowed(testPackage.substring(0, dot), numbers);
        }
        return Arrays.stream(Evidence.values())
                .filter(evidence -> Arrays.stream(numbers)
                        .anyMatch(number ->
                                evidence == Evidence.ASSUMED || evidence.isMarkedIn(sections.getOrDefault(number, ""))))
                .toList();
    }

    /** A section runs to the next numbered heading. Row 4 of the table in section 7 also counts as section 7.4. */
    private void read(String api, String file, String prefix) throws IOException {
        Map<String, String> sections = contracts.computeIfAbsent("dev.polyqueue.api." + api, any -> new HashMap<>());
        String number = "";
        for (String line : Files.readAllLines(Path.of("spec", file))) {
            Matcher heading = HEADING.matcher(line);
            if (heading.lookingAt()) {
                number = prefix + heading.group(1);
            }
            sections.merge(number, line + "\n", String::concat);
            Matcher row = NUMBERED_ROW.matcher(line);
            if (row.lookingAt()) {
                sections.merge(number + "." + row.group(1), line + "\n", String::concat);
            }
        }
    }
}
