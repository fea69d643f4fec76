package dev.polyqueue.api.aws.sns.http;

import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.push.PushClient;
import dev.polyqueue.platform.push.PushRequest;
import dev.polyqueue.platform.push.PushResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/** Posts messages to HTTP endpoints (contract section 5.5). */
@Component
public class HttpDelivery {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final PushClient client;

    HttpDelivery(PushClient client) {
        this.client = client;
    }

    /**
     * Makes one attempt. Returns at once; the future completes within the timeout, and never exceptionally.
     *
     * @param endpoint a URL that {@link HttpAddress#of} accepts
     * @param policy the effective policy of the subscription
     * @param message called on another thread, and may block
     */
    public CompletableFuture<PushResult> post(String endpoint, DeliveryPolicy policy, Supplier<HttpMessage> message) {
        HttpAddress to = HttpAddress.of(endpoint).orElseThrow().withDefaultPath("/");
        return client.post(to.host(), TIMEOUT, () -> {
            HttpMessage posted = message.get();
            return new PushRequest(to, posted.headers(policy.contentType()), posted.body());
        });
    }

    /** Whether a failure is permanent: the endpoint responded with a status other than 429 or 5xx. */
    public static boolean isPermanent(PushResult failed) {
        int status = failed.status();
        return status != 0 && status != HttpStatus.TOO_MANY_REQUESTS.value() && status / 100 != 5;
    }
}
