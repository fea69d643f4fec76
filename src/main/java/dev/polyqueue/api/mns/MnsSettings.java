package dev.polyqueue.api.mns;

import dev.polyqueue.platform.settings.PublicUrl;
import dev.polyqueue.security.keys.KeySetting;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.mns.*}.
 *
 * @param account the account for keys that name none, and for requests whose host name does not include one. A host
 *     name that starts with {@code <account>.mns.<region>.} includes both the account and the region
 * @param region the region for requests whose host name does not include one
 * @param publicBaseUrl the base URL for the URLs in responses, such as {@code https://queues.example/path}. Defaults to
 *     the address that the request was sent to
 * @param keys access keys of callers. If any are set, every request must be signed with one of them, and a
 *     {@code Content-MD5} header must match the body
 * @param clockSkewCheck whether to reject a signed request whose date is more than 15 minutes from the server's time
 * @param strictRetention whether to limit message retention to 7 days, as MNS does today, instead of allowing the 15
 *     days that older clients request
 * @param strictHandles whether changing a message's visibility invalidates its previous receipt handle, as Alibaba
 *     documents. If {@code false}, the handle stays valid until it would have expired, which the PHP SDK's tests expect
 * @param batchSendHandles whether a batch send returns receipt handles for delayed messages. The Python SDK cannot
 *     parse them
 */
@ConfigurationProperties(prefix = MnsSettings.PREFIX)
public record MnsSettings(
        @DefaultValue("1234567890123456") @Pattern(regexp = MnsSettings.ACCOUNT, message = "must be 1 to 20 digits")
        String account,

        @DefaultValue("cn-local")
        @Pattern(regexp = MnsSettings.REGION, message = "must be at most 40 lowercase letters, digits and hyphens")
        String region,

        @Nullable String publicBaseUrl,
        @DefaultValue List<KeySetting> keys,
        @DefaultValue("true") boolean clockSkewCheck,
        @DefaultValue("false") boolean strictRetention,
        @DefaultValue("true") boolean strictHandles,
        @DefaultValue("false") boolean batchSendHandles) {

    /** The prefix of the setting names. */
    public static final String PREFIX = "polyqueue.mns";

    private static final String ACCOUNT = "[0-9]{1,20}";
    private static final String REGION = "[a-z0-9-]{1,40}";

    /** Refuses an invalid base URL and invalid keys. */
    public MnsSettings {
        publicBaseUrl = PublicUrl.of("polyqueue.mns.public-base-url", publicBaseUrl);
        MnsKeys.of(keys);
    }

    /** Whether a text is a valid account number. */
    public static boolean isAccount(String text) {
        return text.matches(ACCOUNT);
    }

    /** Whether a text is a valid region name. */
    public static boolean isRegion(String text) {
        return text.matches(REGION);
    }
}
