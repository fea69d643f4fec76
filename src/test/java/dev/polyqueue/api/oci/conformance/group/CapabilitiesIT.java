package dev.polyqueue.api.oci.conformance.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.oracle.bmc.queue.model.CapabilityDetails;
import com.oracle.bmc.queue.model.ConsumerGroup;
import com.oracle.bmc.queue.model.ConsumerGroupsCapabilityDetails;
import com.oracle.bmc.queue.model.LargeMessagesCapabilityDetails;
import com.oracle.bmc.queue.model.QueueCapability;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The capabilities of queues: consumer groups and large messages. */
@Contract(value = "2.3", evidence = Evidence.OBSERVED)
class CapabilitiesIT {

    private static final CapabilityDetails GROUPS =
            ConsumerGroupsCapabilityDetails.builder().build();
    private static final CapabilityDetails LARGE =
            LargeMessagesCapabilityDetails.builder().build();

    private final Oci oci = Oci.shared();
    private final RawOci http = oci.http();

    @Test
    @Contract(
            value = {"2.2", "2.3", "4.1", "7.11", "C1"},
            evidence = Evidence.DOCUMENTED)
    void enablingConsumerGroupsCreatesThePrimaryConsumerGroup() {
        GroupQueue queue = GroupQueue.create(oci);

        ConsumerGroup primary = queue.primary().describe();
        assertThat(primary.getId()).isEqualTo(queue.id());
        assertThat(primary.getQueueId()).isEqualTo(queue.id());
        assertThat(primary.getLifecycleState()).isEqualTo(ConsumerGroup.LifecycleState.Active);
        assertThat(primary.getDisplayName()).isEqualTo("Primary Consumer Group");
        assertThat(primary.getFilter()).isEmpty();
        assertThat(primary.getDeadLetterQueueDeliveryCount()).isNull();
        assertThat(http.get("/queues/" + queue.id()).at("/capabilities").toString())
                .isEqualTo("[{\"type\":\"CONSUMER_GROUPS\"}]");
        assertThat(http.get("/queues?id=" + queue.id())
                        .at("/items/0/capabilities")
                        .toString())
                .isEqualTo("[\"CONSUMER_GROUPS\"]");
    }

    @Test
    @Contract(
            value = {"2.2", "7.11"},
            evidence = Evidence.OBSERVED)
    void theSdkReadsTheCapabilitiesOfQueuesAndQueueSummaries() {
        TestQueue queue = oci.queue(settings -> settings.capabilities(List.of(GROUPS, LARGE)));

        assertThat(oci.describe(queue).getCapabilities())
                .hasExactlyElementsOfTypes(ConsumerGroupsCapabilityDetails.class, LargeMessagesCapabilityDetails.class);
        assertThat(oci.admin()
                        .listQueues(ListQueuesRequest.builder().id(queue.id()).build())
                        .getQueueCollection()
                        .getItems()
                        .get(0)
                        .getCapabilities())
                .containsExactly(QueueCapability.ConsumerGroups, QueueCapability.LargeMessages);
    }

    @Test
    void thePrimaryGroupCanBeNamedAndDisabledFromTheStart() {
        TestQueue queue = oci.queue(settings -> settings.capabilities(List.of(ConsumerGroupsCapabilityDetails.builder()
                .isPrimaryConsumerGroupEnabled(false)
                .primaryConsumerGroupDisplayName("compliance")
                .primaryConsumerGroupFilter("")
                .build())));

        ConsumerGroup primary = new TestGroup(oci, queue.id(), queue.id()).describe();
        assertThat(primary.getLifecycleState()).isEqualTo(ConsumerGroup.LifecycleState.Inactive);
        assertThat(primary.getDisplayName()).isEqualTo("compliance");
    }

    @Test
    @Contract(value = "2.3", evidence = Evidence.ASSUMED)
    void capabilitiesKeepTheOrderAndFieldsTheyWereAddedWith() {
        List<CapabilityDetails> added = List.of(
                LARGE,
                ConsumerGroupsCapabilityDetails.builder()
                        .isPrimaryConsumerGroupEnabled(true)
                        .primaryConsumerGroupDisplayName("archive")
                        .primaryConsumerGroupDeadLetterQueueDeliveryCount(10)
                        .build());
        TestQueue queue = oci.queue(settings -> settings.capabilities(added));

        new TestGroup(oci, queue.id(), queue.id()).update(changes -> changes.displayName("renamed"));
        oci.update(queue, changes -> changes.capabilities(List.of(LARGE, withPrimaryDeliveryCount(0))));

        assertThat(oci.describe(queue).getCapabilities())
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*explicitlySet.*")
                .isEqualTo(added);
    }

    @Test
    @Contract(
            value = {"2.3", "4.1", "8.4"},
            evidence = Evidence.DOCUMENTED)
    void thePrimaryGroupCanHaveNeitherAFilterNorADeliveryLimitAbove20() {
        for (ConsumerGroupsCapabilityDetails.Builder bad : List.of(
                ConsumerGroupsCapabilityDetails.builder().primaryConsumerGroupFilter(":a"),
                ConsumerGroupsCapabilityDetails.builder().primaryConsumerGroupDeadLetterQueueDeliveryCount(21))) {
            Oci.assertError(
                    400, "InvalidParameter", () -> oci.queue(settings -> settings.capabilities(List.of(bad.build()))));
        }
    }

    @Test
    @Contract(value = "2.3", evidence = Evidence.ASSUMED)
    void messagesSentBeforeConsumerGroupsWereEnabledBelongToThePrimaryGroup() {
        TestQueue queue = oci.queue();
        queue.put("x");
        Oci.assertError(404, "NotAuthorizedOrNotFound", () -> new TestGroup(oci, queue.id(), queue.id()).describe());

        oci.update(queue, changes -> changes.capabilities(List.of(GROUPS)));

        assertThat(new TestGroup(oci, queue.id(), queue.id()).contents()).containsExactly("x");
    }

    @Test
    @Contract(value = "2.3", evidence = Evidence.ASSUMED)
    void enablingACapabilityAgainChangesNothing() {
        TestQueue queue = oci.queue(settings -> settings.capabilities(List.of(GROUPS, LARGE)));
        TestGroup primary = new TestGroup(oci, queue.id(), queue.id());

        oci.update(
                queue,
                changes -> changes.capabilities(List.of(
                        LARGE,
                        ConsumerGroupsCapabilityDetails.builder()
                                .isPrimaryConsumerGroupEnabled(false)
                                .primaryConsumerGroupDisplayName("other")
                                .build())));
        assertThat(primary.describe().getDisplayName()).isEqualTo("Primary Consumer Group");
        assertThat(primary.describe().getLifecycleState()).isEqualTo(ConsumerGroup.LifecycleState.Active);

        oci.update(queue, changes -> changes.displayName("renamed"));
        oci.update(queue, changes -> changes.capabilities(null));
        assertThat(oci.describe(queue).getCapabilities()).hasSize(2);
    }

    @Test
    @Contract(
            value = {"2.3", "8.4"},
            evidence = Evidence.ASSUMED)
    void consumerGroupsCanBeDisabledIfOnlyThePrimaryGroupIsLeft() {
        GroupQueue queue = GroupQueue.create(oci);
        TestGroup group = queue.group(":a");
        queue.queue().put("x");

        Oci.assertError(409, "Conflict", () -> oci.update(queue.queue(), changes -> changes.capabilities(List.of())));
        assertThat(oci.describe(queue.queue()).getCapabilities()).hasSize(1);

        group.remove();
        oci.update(queue.queue(), changes -> changes.capabilities(List.of()));
        assertThat(http.get("/queues/" + queue.id()).at("/capabilities")).hasToString("[]");
        assertThat(queue.queue().contents()).containsExactly("x");
    }

    @Test
    @Contract(
            value = {"2.3", "6.1", "8.4"},
            evidence = Evidence.ASSUMED)
    void largeMessagesRequireTheLargeMessagesCapability() {
        TestQueue queue = oci.queue();
        String large = "x".repeat(400_000);
        Oci.assertError(400, "InvalidParameter", () -> queue.put(large));

        oci.update(queue, changes -> changes.capabilities(List.of(LARGE)));
        queue.put(large);
        assertThat(queue.contents()).containsExactly(large);

        oci.update(queue, changes -> changes.capabilities(List.of()));
        Oci.assertError(400, "InvalidParameter", () -> queue.put(large));
    }

    @Test
    @Contract(
            value = {"2.3", "8.4"},
            evidence = Evidence.REPORTED)
    void thePrimaryGroupCanBeCreatedWithADeliveryLimitOfItsOwn() {
        TestQueue queue = oci.queue(settings ->
                settings.deadLetterQueueDeliveryCount(1).capabilities(List.of(withPrimaryDeliveryCount(2))));
        TestGroup primary = new TestGroup(oci, queue.id(), queue.id());
        queue.put("x");

        assertThat(primary.describe().getDeadLetterQueueDeliveryCount()).isEqualTo(2);
        assertThat(primary.one(request -> request.visibilityInSeconds(0)).getDeliveryCount())
                .isOne();
        assertThat(primary.one(request -> request.visibilityInSeconds(0)).getDeliveryCount())
                .isEqualTo(2);
        assertThat(primary.get()).isEmpty();
        assertThat(primary.deadLetters().contents()).containsExactly("x");
    }

    @Test
    @Contract(value = "2.3", evidence = Evidence.OBSERVED)
    void anUpdateMayRepeatACapabilityWithTheEmptyValuesThatTerraformSends() {
        TestQueue queue = oci.queue(settings -> settings.capabilities(List.of(withPrimaryDeliveryCount(10))));
        TestGroup primary = new TestGroup(oci, queue.id(), queue.id());
        ConsumerGroup before = primary.describe();

        oci.update(
                queue,
                changes -> changes.visibilityInSeconds(60)
                        .capabilities(List.of(ConsumerGroupsCapabilityDetails.builder()
                                .isPrimaryConsumerGroupEnabled(false)
                                .primaryConsumerGroupDisplayName("")
                                .primaryConsumerGroupFilter("")
                                .primaryConsumerGroupDeadLetterQueueDeliveryCount(0)
                                .build())));

        assertThat(oci.describe(queue).getVisibilityInSeconds()).isEqualTo(60);
        assertThat(primary.describe()).isEqualTo(before);
    }

    @Test
    @Contract(value = "2.3", evidence = Evidence.ASSUMED)
    void anEmptyPrimaryGroupNameMeansTheDefaultName() {
        TestQueue queue = oci.queue(settings -> settings.capabilities(List.of(ConsumerGroupsCapabilityDetails.builder()
                .primaryConsumerGroupDisplayName("")
                .build())));

        assertThat(new TestGroup(oci, queue.id(), queue.id()).describe().getDisplayName())
                .isEqualTo("Primary Consumer Group");
    }

    @Test
    @Contract(
            value = {"2.2", "2.4", "4.1"},
            evidence = Evidence.ASSUMED)
    void aGetQueueResponseCanBeSentBackAsAnUpdate() {
        GroupQueue queue = new GroupQueue(
                oci, oci.queue(settings -> settings.capabilities(List.of(withPrimaryDeliveryCount(10), LARGE))));

        for (String path : List.of(
                "/queues/" + queue.id(),
                "/consumerGroups/" + queue.id(),
                "/consumerGroups/" + queue.group(":a").id())) {
            ObjectNode before = (ObjectNode) http.get(path).json();
            http.put(path, before.toString()).accepted();
            ObjectNode after = (ObjectNode) http.get(path).json();
            assertThat(after.remove(List.of("timeUpdated"))).isEqualTo(before.remove(List.of("timeUpdated")));
        }
    }

    @Test
    @Contract(value = "4.1", evidence = Evidence.ASSUMED)
    void thePrimaryGroupCanRevertToTheQueuesDeliveryLimit() {
        TestQueue queue = oci.queue(settings -> settings.capabilities(List.of(withPrimaryDeliveryCount(10))));
        TestGroup primary = new TestGroup(oci, queue.id(), queue.id());

        primary.update(changes -> changes.deadLetterQueueDeliveryCount(-1));

        assertThat(primary.describe().getDeadLetterQueueDeliveryCount()).isNull();
    }

    @Test
    @Contract(
            value = {"2.2", "2.4"},
            evidence = Evidence.REPORTED)
    void tagsAndCapabilitiesAreEmptyRatherThanAbsent() {
        TestQueue plain = oci.queue();
        TestGroup group = GroupQueue.create(oci).group(":a");

        assertThat(oci.describe(plain).getSystemTags()).isEmpty();
        assertThat(oci.describe(plain).getCapabilities()).isEmpty();
        assertThat(group.describe().getSystemTags()).isEmpty();
        JsonNode queueSummary = http.get("/queues?id=" + plain.id()).at("/items/0");
        JsonNode groupSummary = http.get("/consumerGroups?id=" + group.id()).at("/items/0");
        assertThat(queueSummary.path("capabilities")).hasToString("[]");
        for (String tags : List.of("freeformTags", "definedTags", "systemTags")) {
            assertThat(queueSummary.path(tags)).hasToString("{}");
            assertThat(groupSummary.path(tags)).hasToString("{}");
        }
    }

    private static CapabilityDetails withPrimaryDeliveryCount(int count) {
        return ConsumerGroupsCapabilityDetails.builder()
                .primaryConsumerGroupDeadLetterQueueDeliveryCount(count)
                .build();
    }
}
