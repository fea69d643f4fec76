package dev.polyqueue.api.aws;

import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.CallerAddress;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.settings.PublicUrl;
import dev.polyqueue.security.keys.KeySetting;
import jakarta.validation.constraints.Pattern;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.aws.*}, which SQS and SNS share.
 *
 * @param region the region for requests that do not specify one
 * @param oneRegion whether all requests use {@code polyqueue.aws.region}, regardless of the region they are signed for,
 *     as in ElasticMQ
 * @param lenient whether to accept, with a warning, a few mistakes that AWS rejects but other emulators allow, such as
 *     {@code StartingPosition} in a queue's event source mapping. The container images turn this on
 * @param account the account for callers whose access key ID is not a 12-digit account number
 * @param publicBaseUrl the base URL for queue URLs and for links in SNS messages, such as
 *     {@code https://queues.example/path}. Defaults to the address that the request was sent to
 * @param corsOrigins the origins whose web pages can call SQS and SNS, such as {@code https://app.example}.
 *     {@code localhost} allows {@code localhost} and {@code 127.0.0.1} on any port, {@code *} allows all origins, and
 *     an empty value allows none. The server's own origin is always allowed, and all others receive a 403
 * @param templateParameters values for the parameters of CloudFormation and SAM templates, separated by spaces, such as
 *     {@code Stage=test Retries=3}. Tests can read them
 * @param keys access keys of callers. If any are set, every request must be signed with one of them
 */
@ConfigurationProperties(prefix = AwsSettings.PREFIX, ignoreUnknownFields = false)
public record AwsSettings(
        @DefaultValue("us-east-1")
        @Pattern(regexp = AwsSettings.REGION, message = "must be at most 63 letters, digits and hyphens")
        String region,

        @DefaultValue("false") boolean oneRegion,
        @DefaultValue("false") boolean lenient,

        @DefaultValue("000000000000") @Pattern(regexp = "[0-9]{12}", message = "must be 12 digits")
        String account,

        @Nullable String publicBaseUrl,
        @DefaultValue("localhost") List<String> corsOrigins,
        @DefaultValue("") String templateParameters,
        @DefaultValue List<KeySetting> keys) {

    /** The prefix of the names of all these settings. */
    public static final String PREFIX = "polyqueue.aws";

    private static final String PARAMETER = "[^\\s=]+=";
    private static final String REGION = "[A-Za-z0-9-]{1,63}";
    private static final java.util.regex.Pattern REGION_PATTERN = java.util.regex.Pattern.compile(REGION);

    /**
     * A keyword, or scheme, host and port without a trailing slash. Browsers send {@code null} for a page in a local
     * file.
     */
    private static final String ORIGIN = "|\\*|localhost|null|[a-z][a-z0-9+.-]*://[^\\s/?#@,]+";

    /** Rejects a base URL that would lead to unusable queue URLs, origins that no browser sends, and invalid keys. */
    public AwsSettings {
        publicBaseUrl = PublicUrl.of("polyqueue.aws.public-base-url", publicBaseUrl);
        corsOrigins.forEach(AwsSettings::checkOrigin);
        AwsKeys.of(keys);
        if (!templateParameters.isBlank() && !templateParameters.strip().matches("(?s)" + PARAMETER + ".*")) {
            throw new InvalidSettingException(
                    "polyqueue.aws.template-parameters must be pairs such as Stage=test, separated by spaces");
        }
    }

    /** The template parameters by name. A value ends with its closing quote, or else where the next pair begins. */
    public Map<String, String> templateParameterValues() {
        return parseTemplateParameters(templateParameters);
    }

    /** Reads text such as {@code Stage=test Retries=3}. */
    public static Map<String, String> parseTemplateParameters(String text) {
        return java.util.regex.Pattern.compile("(?s)" + PARAMETER + "(\\\\?\"[^\"]*\"|.*?)(?=\\s+" + PARAMETER + "|$)")
                .matcher(text.strip())
                .results()
                .map(pair -> pair.group().split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, last) -> last));
    }

    private static void checkOrigin(String origin) {
        if (!origin.matches(ORIGIN)) {
            throw new InvalidSettingException("Each entry in polyqueue.aws.cors-origins must be localhost, *, or"
                    + " an origin such as https://app.example, but one is \"" + origin + "\"");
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

    /** The account of a caller whose access key has no other. */
    public String accountOf(String keyId) {
        return isAccount(keyId) ? keyId : account;
    }

    /** Whether the text is a valid region name. */
    public static boolean isRegion(String text) {
        return REGION_PATTERN.matcher(text).matches();
    }

    /** The path of the public base URL, which a proxy may leave in the paths of requests. Empty if there is none. */
    public String pathPrefix() {
        return publicBaseUrl == null ? "" : URI.create(publicBaseUrl).getRawPath();
    }

    /** The URL at which a client has reached this server, without a trailing slash. */
    public String urlOf(ApiRequest request) {
        return publicBaseUrl != null ? publicBaseUrl : CallerAddress.of(request);
    }
}
