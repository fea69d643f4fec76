package dev.polyqueue.api.aws.sns.signature;

import dev.polyqueue.api.aws.sns.SnsSettings;
import dev.polyqueue.platform.push.SigningKeyService;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Component;
import org.springframework.util.DigestUtils;
import org.springframework.util.function.SingletonSupplier;

/** Signs notifications and confirmations (contract section 5.4). */
@Component
public class MessageSigner {

    /** The signed members, in signing order. No message type has all of them. */
    private static final List<String> SIGNED_MEMBERS =
            List.of("Message", "MessageId", "Subject", "SubscribeURL", "Timestamp", "Token", "TopicArn", "Type");

    private final SigningKeyService keys;
    private final SnsSettings settings;
    private final SingletonSupplier<String> certificatePath;

    MessageSigner(SigningKeyService keys, SnsSettings settings) {
        this.keys = keys;
        this.settings = settings;
        this.certificatePath = SingletonSupplier.of(() -> "/SimpleNotificationService-"
                + DigestUtils.md5DigestAsHex(keys.key().certificate().pem().getBytes(StandardCharsets.US_ASCII))
                + ".pem");
    }

    /**
     * Signs a message, which takes about 2 ms of processor time. Blocks until the key is ready.
     *
     * @param members the message's members by name, with unescaped values; unsigned ones are ignored
     * @param version the topic's {@code SignatureVersion}, {@code 1} or {@code 2}
     * @param base the service URL without a trailing slash; {@code certificate-base-url} overrides it
     */
    public MessageSignature sign(Map<String, ?> members, String version, String base) {
        StringBuilder text = new StringBuilder();
        for (String name : SIGNED_MEMBERS) {
            Object value = members.get(name);
            if (value != null) {
                text.append(name).append('\n').append(value).append('\n');
            }
        }
        String algorithm = version.equals("2") ? "SHA256withRSA" : "SHA1withRSA";
        String url = Objects.requireNonNullElse(settings.certificateBaseUrl(), base) + certificatePath.obtain();
        return new MessageSignature(version, keys.key().sign(algorithm, text.toString()), url);
    }
}
