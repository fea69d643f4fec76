package dev.polyqueue.platform.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests run only the quick compiler, so this uses the library if it loads. {@link RsaIT} shows when it does. */
class RsaTest {

    @ParameterizedTest
    @ValueSource(strings = {"SHA1withRSA", "SHA256withRSA"})
    void keysAndSignaturesAreThoseOfTheJdkAndNoProviderIsRegistered(String algorithm) throws GeneralSecurityException {
        KeyPair pair = Rsa.generateKeyPair();
        PrivateKey stored = KeyFactory.getInstance("RSA")
                .generatePrivate(new PKCS8EncodedKeySpec(pair.getPrivate().getEncoded()));

        assertThat(sign(Rsa.signature(algorithm), Rsa.translate(stored)))
                .isEqualTo(sign(Signature.getInstance(algorithm), stored));
        assertThat(((RSAPublicKey) pair.getPublic()).getModulus().bitLength()).isEqualTo(2_048);
        assertThat(Security.getProviders()).extracting(Provider::getName).noneMatch(name -> name.contains("Corretto"));
    }

    private static byte[] sign(Signature signature, PrivateKey key) throws GeneralSecurityException {
        signature.initSign(key);
        signature.update("Grüße".getBytes(UTF_8));
        return signature.sign();
    }
}
