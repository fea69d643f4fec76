package dev.polyqueue.api.oci.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.oracle.bmc.queue.model.CreateQueueDetails;
import com.oracle.bmc.queue.model.Queue;
import com.oracle.bmc.queue.requests.CreateQueueRequest;
import com.oracle.bmc.queue.requests.DeleteQueueRequest;
import com.oracle.bmc.queue.requests.GetQueueRequest;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How long, and to whom, deleted queues and consumer groups stay visible. */
@Contract(
        value = {"2.5", "8.4"},
        evidence = Evidence.ASSUMED)
class DeletedResourcesIT {

    private static final String FILE = """
            oci:
              queues:
                - displayName: bills
                  compartmentId: shop
                  visibilityInSeconds: 45
                  freeformTags: {team: shop}
                  capabilities: [{type: CONSUMER_GROUPS, primaryConsumerGroupDisplayName: all}]
                  consumerGroups: [{displayName: audit}]
                - {displayName: orders, compartmentId: shop}
            """;

    @AutoClose
    private final CreatedAccount account = CreatedAccount.with(FILE);

    private final String bills = account.ocid("bills");

    @Test
    @Contract(value = "2.5", evidence = Evidence.REPORTED)
    void aDeletedQueueIsReturnedAsDeletedWithItsLastAttributes() {
        delete();

        Queue queue = describe();
        assertThat(queue.getLifecycleState()).isEqualTo(Queue.LifecycleState.Deleted);
        assertThat(queue.getDisplayName()).isEqualTo("bills");
        assertThat(queue.getVisibilityInSeconds()).isEqualTo(45);
        assertThat(queue.getFreeformTags()).isEqualTo(Map.of("team", "shop"));
        assertThat(account.queues()).containsExactly("OCI orders");
        Oci.assertError(
                404,
                "NotAuthorizedOrNotFound",
                () -> Oci.shared() // as another tenancy
                        .admin()
                        .getQueue(GetQueueRequest.builder().queueId(bills).build()));
    }

    @Test
    void deletedQueuesAndConsumerGroupsAreListedFor24Hours() {
        delete();
        pass(Duration.ofHours(23));

        assertThat(queues(null)).containsExactlyInAnyOrder("bills DELETED", "orders ACTIVE");
        assertThat(queues(Queue.LifecycleState.Active)).containsExactly("orders ACTIVE");
        assertThat(queues(Queue.LifecycleState.Deleted)).containsExactly("bills DELETED");
        assertThat(consumerGroups()).containsExactlyInAnyOrder("all DELETED", "audit DELETED");

        pass(Duration.ofHours(1));

        assertThat(queues(null)).containsExactly("orders ACTIVE");
        assertThat(consumerGroups()).isEmpty();
        Oci.assertError(404, "NotAuthorizedOrNotFound", this::describe);
    }

    @Test
    void aQueueThatIsDeclaredAgainReplacesTheDeletedOne() {
        delete();

        assertThat(account.tools
                        .request("PUT", "accounts/" + account.tools.number, CreatedAccount.body(FILE))
                        .status())
                .isEqualTo(200);

        assertThat(queues(null)).containsExactlyInAnyOrder("bills ACTIVE", "orders ACTIVE");
        assertThat(consumerGroups()).containsExactlyInAnyOrder("all ACTIVE", "audit ACTIVE");
    }

    @Test
    void aQueueThatIsDeletedInTheConsoleIsReturnedAsDeleted() {
        assertThat(account.tools.request("DELETE", "queues/bills", "").status()).isEqualTo(204);

        assertThat(describe().getLifecycleState()).isEqualTo(Queue.LifecycleState.Deleted);
        assertThat(account.tools.get("queues/bills").status()).isEqualTo(404);
    }

    @Test
    void aResetForgetsDeletedQueues() {
        account.ociAdmin.createQueue(CreateQueueRequest.builder()
                .createQueueDetails(CreateQueueDetails.builder()
                        .compartmentId("shop")
                        .displayName("undeclared")
                        .build())
                .build());
        assertThat(account.tools.request("DELETE", "queues/undeclared", "").status())
                .isEqualTo(204);
        assertThat(queues(Queue.LifecycleState.Deleted)).containsExactly("undeclared DELETED");

        assertThat(account.tools.post("reset", "").status()).isBetween(200, 204);

        assertThat(queues(null)).containsExactlyInAnyOrder("bills ACTIVE", "orders ACTIVE");
    }

    private void delete() {
        account.ociAdmin.deleteQueue(DeleteQueueRequest.builder().queueId(bills).build());
    }

    private Queue describe() {
        return account.ociAdmin
                .getQueue(GetQueueRequest.builder().queueId(bills).build())
                .getQueue();
    }

    private void pass(Duration time) {
        TestServer.shared().bean(ClockRegistry.class).advance(account.tools.number, time);
    }

    private List<String> queues(Queue.@Nullable LifecycleState state) {
        ListQueuesRequest request = ListQueuesRequest.builder()
                .compartmentId("shop")
                .lifecycleState(state)
                .build();
        return account.ociAdmin.listQueues(request).getQueueCollection().getItems().stream()
                .map(queue ->
                        queue.getDisplayName() + " " + queue.getLifecycleState().getValue())
                .toList();
    }

    /** The SDK on this class path is older than consumer groups. */
    private List<String> consumerGroups() {
        RawOci http = Oci.shared().http();
        String authorization = """
                Signature version="1",keyId="ocid1.tenancy.oc1..%s/u/f",algorithm="rsa-sha256",headers="date",\
                signature="AA==\"""".formatted(account.tools.number);
        return http.send(http.request("/consumerGroups").header("Authorization", authorization))
                .items()
                .valueStream()
                .map(group -> group.path("displayName").stringValue() + " "
                        + group.path("lifecycleState").stringValue())
                .toList();
    }
}
