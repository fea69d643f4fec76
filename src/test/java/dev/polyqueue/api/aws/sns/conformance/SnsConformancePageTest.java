package dev.polyqueue.api.aws.sns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.ConformancePage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks {@code docs/conformance/sns.md}. Run it with {@code -Dconformance.write=true} to update the page. */
class SnsConformancePageTest {

    private final ConformancePage page = ConformancePage.of(
            "sns",
            "Amazon SNS",
            "9 is what frameworks need, 10 the acceptance checks. Check 10.4 is\n"
                    + "part of the [fault test](../operations/reliability.md#the-fault-test).",
            "dev.polyqueue.api.aws.sns");

    @Test
    void theConformancePageIsCurrent() throws IOException {
        page.assertCurrent();
    }

    @Test
    void everyOtherSectionHasATest() {
        assertThat(page.unknown()).isEmpty();
        assertThat(page.notCovered()).isSubsetOf("10.4");
    }
}
