package dev.polyqueue.api.aws.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.AwsSettings;
import org.junit.jupiter.api.Test;

class CredentialTest {

    /** The region becomes a part of the key of a queue. */
    @Test
    void aRegionIsNoLongerThanAHostNameLabel() {
        assertThat(regionOf("r".repeat(63))).hasSize(63);
        assertThat(AwsSettings.isRegion(regionOf("r".repeat(5_000)))).isFalse();
    }

    private static String regionOf(String name) {
        String region = Credential.in("Credential=test/20260101/" + name + "/sqs/aws4_request", null)
                .region();
        return region == null ? "" : region;
    }
}
