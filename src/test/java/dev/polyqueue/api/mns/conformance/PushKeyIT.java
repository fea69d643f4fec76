package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.SubscriptionMeta.NotifyContentFormat;
import dev.polyqueue.api.mns.conformance.Receiver.Post;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationRunner;

/** The key that signs pushes. */
class PushKeyIT {

    @Test
    void pushesAreSignedWithA2048BitKey() throws Exception {
        assertSignsWith2048Bits(Mns.shared());
    }

    @Test
    @Slow
    void aNewServerGeneratesItsOwnKeyBeforeAnyRequestAndIgnoresAStoredOneOf1024Bits() throws Exception {
        TestDatabase database = TestPostgres.newDatabase();
        ApplicationRunner storeOldKey = arguments -> database.jdbc()
                .update(
                        "INSERT INTO cluster_secret (name, content) VALUES ('mns-push-key', ?)",
                        keyOfEarlierVersions());
        try (TestServer server = TestServer.with(ApplicationRunner.class, storeOldKey, database)) {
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

    private static byte[] keyOfEarlierVersions() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        KeyPair pair = generator.generateKeyPair();
        X500Name name = new X500Name("CN=Polyqueue push");
        Certificate certificate = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name, BigInteger.ONE, new Date(0), new Date(3_000_000_000_000L), name, pair.getPublic())
                        .build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate())));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, new char[0]);
        store.setKeyEntry("push", pair.getPrivate(), new char[0], new Certificate[] {certificate});
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, new char[0]);
        return bytes.toByteArray();
    }
}
