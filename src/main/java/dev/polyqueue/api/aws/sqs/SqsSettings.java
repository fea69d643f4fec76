package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.settings.PublicUrl;
import dev.polyqueue.security.keys.KeySetting;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.sqs.*}.
 *
 * @param region the region for requests that do not name one
 * @param oneRegion whether to use that region for all requests, whatever region they are signed for, as ElasticMQ does
 * @param account the account for callers whose access key ID is not a 12-digit account number
 * @param publicBaseUrl the base of queue URLs, such as {@code https://queues.example/path}. By default, the address
 *     that the request was sent to
 * @param urlStyle the format of queue URLs. {@code path}: {@code http://host/<account>/<name>}; {@code domain}:
 *     {@code http://sqs.<region>.host/<account>/<name>}; {@code region}:
 *     {@code http://host/queue/<region>/<account>/<name>}. Requests may use any of them
 * @param forwardedHeaders whether to build queue URLs from the {@code Forwarded} and {@code X-Forwarded-*} headers.
 *     Enable it only behind a proxy that sets them
 * @param corsOrigins origins of the web pages that may call the server, such as {@code https://app.example}.
 *     {@code localhost} allows {@code localhost} and {@code 127.0.0.1} on any port, {@code *} allows all, and an empty
 *     value allows none. Browser requests from other pages get a 403, except from pages at the server's own address
 * @param keys access keys of callers. If any are set, every request must be signed with one of them
 * @param inFlightLimit the approximate maximum number of messages in flight per queue. Above it, a short poll of a
 *     standard queue fails with {@code OverLimit}, and any other receive returns no messages
 * @param strict whether to reject, as SQS does, a second purge within a minute and the re-creation of a queue that was
 *     just deleted. A server knows only about purges and deletions that it handled itself since it started
 * @param autoCreateQueues whether to create a queue when a request first names it, as ElasticMQ can. With keys, only
 *     for callers that may use {@code CreateQueue}
 */
@ConfigurationProperties(prefix = SqsSettings.PREFIX, ignoreUnknownFields = false)
public record SqsSettings(
        @DefaultValue("us-east-1")
        @Pattern(regexp = SqsSettings.REGION, message = "must be of letters, digits and hyphens, 63 at most")
        String region,

        @DefaultValue("false") boolean oneRegion,

        @DefaultValue("000000000000") @Pattern(regexp = "[0-9]{12}", message = "must be 12 digits")
        String account,

        @Nullable String publicBaseUrl,
        @DefaultValue("path") UrlStyle urlStyle,
        @DefaultValue("false") boolean forwardedHeaders,
        @DefaultValue("localhost") List<String> corsOrigins,
        @DefaultValue List<KeySetting> keys,

        @DefaultValue("120000") @Min(value = 1, message = "must be at least {value}")
        int inFlightLimit,

        @DefaultValue("false") boolean strict,
        @DefaultValue("false") boolean autoCreateQueues)
        implements AwsSettings {

    /** The prefix of the names of all these settings. */
    public static final String PREFIX = "polyqueue.sqs";

    private static final String REGION = "[A-Za-z0-9-]{1,63}";

    /**
     * A keyword, or scheme, host and port without a trailing slash. Browsers send {@code null} for a page in a local
     * file.
     */
    private static final String ORIGIN = "|\\*|localhost|null|[a-z][a-z0-9+.-]*://[^\\s/?#@,]+";

    /** Rejects a base URL that would lead to unusable queue URLs, origins that no browser sends, and invalid keys. */
    public SqsSettings {
        publicBaseUrl = PublicUrl.of("polyqueue.sqs.public-base-url", publicBaseUrl);
        corsOrigins.forEach(SqsSettings::checkOrigin);
        SqsKeys.of(keys);
    }

    private static void checkOrigin(String origin) {
        if (!origin.matches(ORIGIN)) {
            throw new InvalidSettingException("polyqueue.sqs.cors-origins must each be like https://app.example, or localhost, or *,"
                    + " but one is \"" + origin + "\"");
        }
    }

    /** Whether the text is a valid account id: 12 digits. */
    public static boolean isAccount(String text) {
        if (text.length() != 12) {
            return false;
        }
        for (int i = 0; i < 12; i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    @Override
    public String accountOf(String keyId) {
        return isAccount(keyId) ? keyId : account;
    }

    /** Whether the text is a valid region name. */
    public static boolean isRegion(String text) {
        return text.matches(REGION);
    }

    /** The path of the public base URL, which a proxy may leave in the paths of requests. Empty if there is none. */
    public String pathPrefix() {
        return publicBaseUrl == null ? "" : URI.create(publicBaseUrl).getRawPath();
    }

    @Override
    public String urlOf(ApiRequest request) {
        return publicBaseUrl != null ? publicBaseUrl : CallerAddress.of(request, forwardedHeaders);
    }
}
