package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.SubscriptionMeta.NotifyContentFormat;
import dev.polyqueue.api.mns.conformance.Receiver.Post;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import org.junit.jupiter.api.Test;

/** The key that signs pushes. */
class PushKeyIT {

    @Test
    void pushesAreSignedWithA2048BitKey() throws Exception {
        assertSignsWith2048Bits(Mns.shared());
    }

    @Test
    @Slow
    void aNewServerGeneratesItsOwnKeyBeforeAnyRequest() throws Exception {
        TestDatabase database = TestPostgres.newDatabase();
        try (TestServer server = TestServer.on(database)) {
            await().until(() -> database.jdbc()
                    .queryForList("SELECT name FROM cluster_secret", String.class)
                    .contains("push-key-2048"));

            assertSignsWith2048Bits(Mns.on(server));
            assertThat(certificate(server).getPublicKey())
                    .isNotEqualTo(certificate(TestServer.shared()).getPublicKey());
        }
    }

    private static X509Certificate certificate(TestServer server) throws Exception {
        return HttpPushIT.certificate(server.url() + HttpPushIT.CERTIFICATE);
    }

    private static void assertSignsWith2048Bits(Mns mns) throws Exception {
        X509Certificate certificate = certificate(mns.server());
        assertThat(((RSAPublicKey) certificate.getPublicKey()).getModulus().bitLength())
                .isEqualTo(2048);
        try (Receiver receiver = new Receiver()) {
            TestTopic topic = TestTopic.create(mns);
            topic.subscribe("signed", receiver.url() + "/path", NotifyContentFormat.XML);

            topic.publish("x", "red");

            await().until(() -> !receiver.posts().isEmpty());
            Post post = receiver.posts().get(0);
            assertThat(HttpPushIT.isSignedBy(certificate, post, post.target())).isTrue();
        }
    }
}
