package dev.polyqueue.api.aws.lambda.invoke;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.platform.push.HttpAddress;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where and how a function is invoked.
 *
 * @param url the whole URL, which {@link HttpAddress#of} accepts
 * @param concurrency the limit of the URL (contract section 2.3)
 * @param timeout how long the endpoint has to answer once it is connected, in real time
 * @param allowEmptyAnswer whether an empty answer of SAM is a success
 */
public record Target(String url, int concurrency, Duration timeout, boolean allowEmptyAnswer) {

    private static final String HIDDEN = "****";
    private static final Pattern USUAL_END = Pattern.compile("(/2015-03-31/functions/[\\w-]+)?/invocations$");

    public static Target of(Endpoint endpoint) {
        return new Target(
                endpoint.url().toString(), endpoint.concurrency(), endpoint.timeout(), endpoint.allowEmptyAnswer());
    }

    /**
     * The URL of a function as it may be logged or shown. The user, the password and any path but the usual one become
     * {@code ****}, since they may be what authorizes a caller.
     *
     * @param url one that {@link HttpAddress#of} accepts
     */
    public static String withoutSecrets(String url) {
        HttpAddress address = HttpAddress.of(url).orElseThrow();
        String path = address.url().getRawPath();
        Matcher usual = USUAL_END.matcher(path);
        String end = usual.find() ? usual.group() : "";
        return address.url().getScheme() + "://" + (address.hasUserInfo() ? HIDDEN + "@" : "") + address.host()
                + (address.port() < 0 ? "" : ":" + address.port())
                + (end.equals(path) ? "" : "/" + HIDDEN) + end;
    }

    HttpAddress address() {
        return HttpAddress.of(url).orElseThrow().withDefaultPath("/");
    }
}
