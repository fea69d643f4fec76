package dev.polyqueue.junit;

import com.oracle.bmc.http.Priorities;
import com.oracle.bmc.http.client.HttpClientBuilder;
import com.oracle.bmc.http.client.HttpRequest;
import com.oracle.bmc.internal.SpiClientConfigurator;
import com.oracle.bmc.model.BmcException;
import java.net.HttpURLConnection;

/**
 * Stops the OCI SDK's requests to the real OCI Queue before they are signed, whatever proxy a client has.
 *
 * <p>The SDK finds this class in {@code META-INF/services}. It is not meant to be used directly.
 */
public final class OciRequestGuard implements SpiClientConfigurator {

    /** Called by the SDK. */
    public OciRequestGuard() {}

    @Override
    public void customizeClient(HttpClientBuilder builder) {
        builder.registerRequestInterceptor(Priorities.AUTHENTICATION - 1, OciRequestGuard::check);
    }

    /** The SDK would report any other exception as "Unknown error", and retry it. */
    private static void check(HttpRequest request) {
        QueueHosts.refusal(request.uri().getHost()).ifPresent(message -> {
            throw new BmcException(HttpURLConnection.HTTP_FORBIDDEN, "RefusedByPolyqueue", message, null);
        });
    }
}
