package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.platform.push.HttpAddress;
import java.net.URI;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.StringUtils;

/**
 * Where and how a function is invoked, with all defaults applied (contract sections 1 and 2).
 *
 * @param url the whole URL to post to, which {@link HttpAddress#of} accepts
 * @param concurrency the limit of the URL: the lowest that any function of any account declares for it
 */
public record Endpoint(FunctionKey function, URI url, int concurrency, Duration timeout, boolean allowEmptyAnswer) {

    private static final Pattern USUAL_END = Pattern.compile("(/2015-03-31/functions/[\\w-]+)?/invocations$");

    /**
     * The URL as it may be logged or shown. The user, the password and any path but the usual one become {@code ****},
     * since they may be what authorizes a caller.
     */
    public String urlWithoutSecrets() {
        HttpAddress address = HttpAddress.of(url.toString()).orElseThrow();
        return url.getScheme() + "://" + (address.hasUserInfo() ? HttpAddress.MASK + "@" : "") + address.host()
                + (address.port() < 0 ? "" : ":" + address.port()) + pathWithoutSecrets(url);
    }

    /** A function's declared endpoint without user information, and with the path hidden as in the console. */
    public static String withoutSecrets(String endpoint) {
        HttpAddress address = HttpAddress.of(endpoint).orElseThrow();
        return address.origin() + pathWithoutSecrets(address.url());
    }

    private static String pathWithoutSecrets(URI url) {
        String path = StringUtils.trimTrailingCharacter(url.getRawPath(), '/');
        Matcher usual = USUAL_END.matcher(path);
        String end = usual.find() ? usual.group() : "";
        return (end.equals(path) ? "" : "/" + HttpAddress.MASK) + end;
    }
}
