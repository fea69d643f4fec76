package dev.polyqueue.api.oci;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** OCIDs that are derived from the names of a resource. */
class KnownOcidTest {

    private final Ocid queue = Ocid.deriveQueue("local", "shop", "billing");

    @Test
    void theSameNamesGiveTheSameOcid() {
        assertThat(queue)
                .hasToString("ocid1.queue.oc1.local.v7xazhebc3dcskcovujn7ztwwca6mat75znp5qhx6kx54ugfqdr6qrsejksd");
        assertThat(Ocid.deriveQueue("local", "shop", "billing")).isEqualTo(queue);
        assertThat(Ocid.parse(Ocid.QUEUE, queue.toString())).isEqualTo(queue);
        assertThat(Ocid.deriveConsumerGroup(queue, "large")).isEqualTo(Ocid.deriveConsumerGroup(queue, "large"));
    }

    @Test
    void differentNamesGiveDifferentOcids() {
        assertThat(Ocid.deriveQueue("local", "shopb", "illing")).isNotEqualTo(queue);
        assertThat(Ocid.deriveQueue("local", "shop", "billings")).isNotEqualTo(queue);
        assertThat(Ocid.deriveConsumerGroup(queue, "small")).isNotEqualTo(Ocid.deriveConsumerGroup(queue, "large"));
    }

    @Test
    void theOcidOfAConsumerGroupContainsThePrefixOfItsQueue() {
        Ocid group = Ocid.deriveConsumerGroup(queue, "large");
        assertThat(group.queuePrefix()).isEqualTo(queue.queuePrefix());
        assertThat(Ocid.parse(Ocid.CONSUMER_GROUP, group.toString())).isEqualTo(group);
    }
}
