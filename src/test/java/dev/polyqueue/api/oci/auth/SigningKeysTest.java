package dev.polyqueue.api.oci.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.oci.auth.SigningKeys.Setting;
import dev.polyqueue.security.keys.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class SigningKeysTest {

    private static final KeyPair KEYS = Call.newKeys();
    private static final String PEM = pem("PUBLIC KEY", KEYS.getPublic().getEncoded());

    @TempDir
    private Path directory;

    @Test
    void keysAreFoundByTheirId() {
        KeyPair other = Call.newKeys();
        Map<String, Key<PublicKey>> keys = SigningKeys.of(List.of(
                new Setting("t/u/1", PEM),
                new Setting("t/u/2", pem("PUBLIC KEY", other.getPublic().getEncoded()))));

        assertThat(keys.get("t/u/1").secret()).isEqualTo(KEYS.getPublic());
        assertThat(keys.get("t/u/2").secret()).isEqualTo(other.getPublic());
        assertThat(keys.get("t/u/3")).isNull();
    }

    @Test
    void withoutSettingsThereIsNoKey() {
        assertThat(SigningKeys.of(List.of())).isEmpty();
    }

    /** On one line as in an environment file, with Windows line ends, and with the label that OCI's console adds. */
    @Test
    void pemMayBeOnOneLineAndHaveTextAroundIt() {
        assertThat(read(PEM.replace("\n", "\\n"))).isEqualTo(KEYS.getPublic());
        assertThat(read(PEM.replace("\n", "\r\n"))).isEqualTo(KEYS.getPublic());
        assertThat(read(PEM.replace("\n", " "))).isEqualTo(KEYS.getPublic());
        assertThat(read(PEM.indent(4))).isEqualTo(KEYS.getPublic());
        assertThat(read("A key\n" + PEM + "OCI_API_KEY\n")).isEqualTo(KEYS.getPublic());
    }

    @Test
    void aKeyMayBeInAFile() throws IOException {
        Path file = Files.writeString(directory.resolve("public.pem"), PEM);

        assertThat(read(file.toString())).isEqualTo(KEYS.getPublic());
    }

    @Test
    void aKeyFileMayBeInUtf16ButNotInACodePage() throws IOException {
        Path file = Files.writeString(directory.resolve("public.pem"), PEM, StandardCharsets.UTF_16);
        assertThat(read(file.toString())).isEqualTo(KEYS.getPublic());

        Files.writeString(file, "Zoë\n" + PEM, StandardCharsets.ISO_8859_1);
        refused(file.toString(), "which is not valid UTF-8");
    }

    @Test
    void aMissingKeyFileIsNamedInTheError() {
        Path file = directory.resolve("none.pem");

        refused(
                file.toString(),
                "polyqueue.oci.keys[0].key is neither a key in PEM format nor a readable file: " + file);
        refused(directory.toString(), "is neither a key in PEM format nor a readable file");
        refused("a\0b", "is neither a key in PEM format nor a readable file");
    }

    @Test
    void aKeyFileWithoutAKeyIsNamedInTheError() throws IOException {
        Path file = Files.writeString(directory.resolve("empty.pem"), "");

        refused(file.toString(), "polyqueue.oci.keys[0].key (file " + file + ") does not contain a complete PEM block");
    }

    @Test
    void aPrivateKeyIsRefusedAndNotRevealedInTheError() {
        String base64 = Base64.getMimeEncoder().encodeToString(KEYS.getPrivate().getEncoded());

        assertThatThrownBy(() -> read(pem("PRIVATE KEY", KEYS.getPrivate().getEncoded())))
                .hasMessage("polyqueue.oci.keys[0].key must be a PUBLIC KEY, but is a PRIVATE KEY")
                .hasMessageNotContaining(base64.substring(0, 20));
        refused(pem("CERTIFICATE", new byte[] {1}), "must be a PUBLIC KEY, but is a CERTIFICATE");
    }

    @Test
    void rsaPublicKeyPemIsRefusedWithTheCommandToConvertIt() {
        refused(pem("RSA PUBLIC KEY", new byte[] {1}), "Convert it: openssl rsa -RSAPublicKey_in -in key.pem -pubout");
    }

    @Test
    void keysOtherThanRsaPublicKeysAreRefused() throws GeneralSecurityException {
        byte[] elliptic =
                KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic().getEncoded();

        refused(pem("PUBLIC KEY", elliptic), "polyqueue.oci.keys[0].key is not an RSA public key");
        refused(pem("PUBLIC KEY", KEYS.getPrivate().getEncoded()), "is not an RSA public key");
        refused("-----BEGIN PUBLIC KEY-----\n*\n-----END PUBLIC KEY-----", "is not an RSA public key");
        refused(PEM.substring(0, PEM.length() - 30), "does not contain a complete PEM block");
        refused(PEM.replace("END PUBLIC", "END PRIVATE"), "does not contain a complete PEM block");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", " "})
    void aSigningKeyNeedsAnIdAndAPublicKey(@Nullable String nothing) {
        refused(nothing, "polyqueue.oci.keys[0].key is missing. Set it to an RSA public key in PEM format");
        assertThatThrownBy(() -> SigningKeys.of(List.of(new Setting(nothing, PEM))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("polyqueue.oci.keys[0].id is missing. Set it to the keyId that clients send");
    }

    @Test
    void duplicateSigningKeyIdsAreRefused() {
        assertThatThrownBy(() -> SigningKeys.of(List.of(new Setting("a", PEM), new Setting("a", PEM))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("polyqueue.oci.keys[1].id duplicates another key's ID: a");
    }

    private static Object read(@Nullable String key) {
        return SigningKeys.of(List.of(new Setting("id", key))).get("id").secret();
    }

    private static void refused(@Nullable String key, String message) {
        assertThatThrownBy(() -> read(key))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    private static String pem(String type, byte[] encoded) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded) + "\n-----END " + type
                + "-----\n";
    }
}
