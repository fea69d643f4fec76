package dev.polyqueue.junit;

import com.oracle.bmc.http.Priorities;
import com.oracle.bmc.http.client.HttpClientBuilder;
import com.oracle.bmc.internal.SpiClientConfigurator;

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
        builder.registerRequestInterceptor(Priorities.AUTHENTICATION - 1, request -> QueueHosts.check(request.uri()));
    }
}
