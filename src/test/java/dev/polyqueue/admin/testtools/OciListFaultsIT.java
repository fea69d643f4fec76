package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OCI's lists meet faults and appear in the request journal, whether or not they run in the listing pool. */
class OciListFaultsIT {

    @AutoClose
    private final CreatedAccount account = CreatedAccount.with("""
            oci:
              queues:
                - {displayName: bills, compartmentId: shop, capabilities: [{type: CONSUMER_GROUPS}]}
            """);

    private final RawOci http =
            new RawOci(TestServer.shared().url(), account.view.path("tenancyId").stringValue() + "/user/key");

    @ParameterizedTest
    @CsvSource({
        "ListQueues, /queues",
        "ListQueues, /queues?id=BILLS",
        "ListConsumerGroups, /consumerGroups",
        "ListConsumerGroups, /consumerGroups?queueId=BILLS",
        "ListWorkRequests, /workRequests"
    })
    void aListFailsOrIsDelayedOnRequestAndIsRecorded(String action, String target) {
        String path = target.replace("BILLS", account.ocid("bills"));

        account.tools.inject("{'action':'%s','error':'TooManyRequests','times':1}".formatted(action));
        http.get(path).refused(429, "TooManyRequests");
        account.tools.inject("{'action':'%s','delay':'1ms','times':1}".formatted(action));
        assertThat(http.get(path).items()).hasSize(1);

        await().untilAsserted(() -> assertThat(account.tools.requests("action=" + action))
                .allMatch(request -> request.hasNonNull("fault"))
                .extracting(request -> request.path("status").intValue())
                .containsExactlyInAnyOrder(429, 200));
    }
}
