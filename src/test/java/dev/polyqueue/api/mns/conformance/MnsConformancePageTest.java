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
            "8 is what goes wrong easily, A the acceptance checks, M the\n[management API](../contract/mns-open.md), and J the [JSON API](../contract/smq-json.md).",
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
