package dev.polyqueue.api.oci.auth;

import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import dev.polyqueue.security.keys.Key;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.security.converter.RsaKeyConverters;

/** Reads the public keys whose signatures are accepted. */
public final class SigningKeys {

    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----[^-]*-----END \\1-----");
    private static final String EXPECTED_TYPE = "PUBLIC KEY";
    private static final String PKCS_1 = "RSA PUBLIC KEY";

    /**
     * An entry of the list {@code polyqueue.oci.keys}.
     *
     * @param id the {@code keyId} that a caller sends, in the form {@code tenancy/user/fingerprint}. If you set any
     *     keys, every request must be signed with one of them
     * @param key the caller's public key in PEM format, or the path to a PEM file
     */
    public record Setting(@Nullable String id, @Nullable String key) {}

    private SigningKeys() {}

    /**
     * Reads the keys of the settings.
     *
     * @return the keys by their {@code keyId}
     * @throws InvalidSettingException if an entry is a duplicate, or lacks an id or an RSA public key; the message
     *     names the setting
     */
    public static Map<String, Key<PublicKey>> of(List<Setting> settings) {
        Map<String, Key<PublicKey>> keys = new HashMap<>();
        for (int i = 0; i < settings.size(); i++) {
            Setting setting = settings.get(i);
            String name = "polyqueue.oci.keys[" + i + "]";
            if (setting.id() == null || setting.id().isBlank()) {
                throw new InvalidSettingException(name + ".id is missing. Set it to the keyId that clients send");
            }
            PublicKey key = read(name + ".key", setting.key());
            if (keys.put(setting.id(), Key.unrestricted(setting.id(), key)) != null) {
                throw new InvalidSettingException(name + ".id duplicates another key's ID: " + setting.id());
            }
        }
        return keys;
    }

    /**
     * Reads the public key of a setting.
     *
     * @param name name of the setting, for error messages
     * @param value the PEM text, or the path of a PEM file
     * @throws InvalidSettingException if it is not an RSA public key
     */
    private static PublicKey read(String name, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw new InvalidSettingException(
                    name + " is missing. Set it to an RSA public key in PEM format, or to the path of a PEM file");
        }
        if (value.contains(BEGIN)) {
            return parse(name, value);
        }
        return parse(name + " (file " + value + ")", content(name, value));
    }

    private static String content(String name, String path) {
        try {
            return TextFile.read(Path.of(path));
        } catch (NotUnicodeException notUnicode) {
            throw new InvalidSettingException(
                    name + " is " + path + ", which " + NotUnicodeException.REASON, notUnicode);
        } catch (IOException | InvalidPathException notReadable) {
            throw new InvalidSettingException(
                    name + " is neither a key in PEM format nor a readable file: " + path, notReadable);
        }
    }

    /**
     * Reads an RSA public key in PEM format (SubjectPublicKeyInfo), as written by {@code openssl rsa -pubout}.
     *
     * @param name the source of the text, for error messages
     * @param pem {@code \n} may stand for line ends
     * @throws InvalidSettingException if it is not an RSA public key; the message does not quote the text, which
     *     may be a secret
     */
    public static PublicKey parse(String name, String pem) {
        Matcher block = BLOCK.matcher(pem.replace("\\n", "\n"));
        if (!block.find()) {
            throw new InvalidSettingException(name + " does not contain a complete PEM block, -----BEGIN "
                    + EXPECTED_TYPE + "----- to -----END " + EXPECTED_TYPE + "-----");
        }
        String type = block.group(1);
        if (type.equals(PKCS_1)) {
            throw new InvalidSettingException(
                    name + " is in PKCS#1 format. Convert it: openssl rsa -RSAPublicKey_in -in key.pem -pubout");
        }
        if (!type.equals(EXPECTED_TYPE)) {
            throw new InvalidSettingException(name + " must be a " + EXPECTED_TYPE + ", but is a " + type);
        }
        return decode(name, block.group());
    }

    private static PublicKey decode(String name, String block) {
        // The converter ignores white space only in a block that is on one line
        byte[] line = block.replaceAll("[\\r\\n]", "").getBytes(StandardCharsets.US_ASCII);
        try {
            return Objects.requireNonNull(RsaKeyConverters.x509().convert(new ByteArrayInputStream(line)));
        } catch (IllegalArgumentException notAKey) {
            throw new InvalidSettingException(name + " is not an RSA public key", notAKey);
        }
    }
}
