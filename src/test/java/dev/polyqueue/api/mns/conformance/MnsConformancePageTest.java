package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.ConformancePage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/conformance/mns.md} is current. Run with {@code -Dconformance.write=true} to update it. */
class MnsConformancePageTest {

    private final ConformancePage page = ConformancePage.of(
            "mns",
            "Alibaba Cloud MNS",
            "Section 8 lists common pitfalls. Sections that start with A are acceptance checks, those with M describe the\n"
                    + "[management API](../../spec/mns-open.md), and those with J describe the [JSON API](../../spec/smq-json.md).",
            "dev.polyqueue.api.mns");

    @Test
    void theConformancePageIsCurrent() throws IOException {
        page.assertCurrent();
    }

    @Test
    void everySectionOfTheContractHasATest() {
        assertThat(page.unknown()).isEmpty();
        assertThat(page.notCovered()).isEmpty();
    }
}
