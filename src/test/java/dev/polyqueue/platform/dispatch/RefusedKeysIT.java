package dev.polyqueue.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.SharedServer;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The log names the key of a denied request. The keys are in {@code shared-keys.yaml}. */
class RefusedKeysIT {

    private final String url = SharedServer.WITH_RIGHTS.get().url();

    @RegisterExtension
    final LogCapture log = new LogCapture(RefusalLog.class);

    @Test
    void anAwsKeyIsNamedIfItIsUnknownOrLacksARight() {
        listSqsQueues("REVOKED", "secret");
        listSqsQueues("LOGGED", "secret");

        assertThat(log.lines())
                .anyMatch(line -> line.contains(" with key REVOKED to sqs (action ListQueues)"))
                .anyMatch(line -> line.contains(" with key LOGGED to sqs (action ListQueues)"));
    }

    @Test
    void anMnsKeyIsNamedIfItsSignatureIsWrong() {
        listMnsQueues("LOGGED", "wrong");

        assertThat(log.lines()).anyMatch(line -> line.contains(" with key LOGGED to mns "));
    }

    @Test
    void anOciKeyIsNamed() {
        var caller = Clients.caller("ocid1.tenancy.oc1..revoked");

        assertThatException().isThrownBy(new TestQueue(Clients.data(url, caller), "ocid1.queue.oc1..any")::get);

        assertThat(log.lines()).anyMatch(line -> line.contains(" with key " + caller.getKeyId() + " to oci "));
    }

    @Test
    void aSecretInPlaceOfTheIdIsNotLogged() {
        listSqsQueues("secret", "OWNER");
        listMnsQueues("secret", "OWNER");

        assertThat(log.lines()).noneMatch(line -> line.contains("with key secret"));
    }

    private void listSqsQueues(String keyId, String secret) {
        try (SqsClient sqs = SqsClient.builder()
                .endpointOverride(URI.create(url))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(keyId, secret)))
                .httpClientBuilder(Patience.awsHttpClient())
                .build()) {
            assertThatException().isThrownBy(sqs::listQueues);
        }
    }

    private void listMnsQueues(String keyId, String secret) {
        MNSClient mns = Mns.client(url, SignVersion.V2, keyId, secret);
        assertThatException().isThrownBy(() -> mns.listQueue("", "", 1));
    }
}
