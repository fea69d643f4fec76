package dev.polyqueue.api.oci;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid and invalid OCIDs (contract section 2.7). */
class OcidTest {

    private static final String UNIQUE = "a".repeat(60);

    @Test
    void aGeneratedOcidIsParsedBackUnchanged() {
        for (String type : new String[] {Ocid.QUEUE, Ocid.CONSUMER_GROUP, Ocid.WORK_REQUEST}) {
            Ocid ocid = Ocid.random(type, "sa-saopaulo-1");
            assertThat(Ocid.parse(type, ocid.toString())).isEqualTo(ocid);
            assertThat(ocid.toString()).matches("ocid1\\.[a-z]+\\.oc1\\.sa-saopaulo-1\\.[a-z0-9]{60}");
        }
    }

    @Test
    void theOcidOfAConsumerGroupContainsThePrefixOfItsQueue() {
        Ocid queue = Ocid.random(Ocid.QUEUE, "local");
        Ocid group = Ocid.newConsumerGroup(queue);
        assertThat(queue.unique()).startsWith(group.queuePrefix());
        assertThat(group.unique()).isNotEqualTo(queue.unique()).hasSameSizeAs(queue.unique());
        assertThat(Ocid.of(queue.key(Tenancies.DEFAULT_ACCOUNT))).isEqualTo(queue);
    }

    /** @param text with a star for the unique part */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "queue",
                "ocid1.queue.oc1.local.short",
                "ocid1.queue.oc1.local.*a",
                "ocid1.queue.oc1.local.*.more",
                "ocid1.queue.oc1.local.*-dlq",
                "ocid1.queue.oc1.lo\0cal.*",
                "ocid1.queue.oc1..*",
                "ocid1.queue.oc2.local.*",
                "ocid1.queueconsumergroup.oc1.local.*"
            })
    void malformedOcidsAreRejected(String text) {
        assertThat(Ocid.parse(Ocid.QUEUE, text.replace("*", UNIQUE))).isNull();
    }

    @Test
    void ocidsWithUppercaseLettersOrControlCharactersAreRejected() {
        assertThat(Ocid.parse(Ocid.QUEUE, "ocid1.queue.oc1.local." + UNIQUE)).isNotNull();
        assertThat(Ocid.parse(Ocid.QUEUE, "ocid1.queue.oc1.local." + "A".repeat(60)))
                .isNull();
        assertThat(Ocid.parse(Ocid.QUEUE, "ocid1.queue.oc1.local." + "\0".repeat(60)))
                .isNull();
    }
}
