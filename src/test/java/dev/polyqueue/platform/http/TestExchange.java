package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** A request that came from no client, and its response. */
public final class TestExchange {

    private final MockHttpServletRequest request;
    private final ApiResponse response = new ApiResponse();

    /** @param port the port at which the server seems to have got the request, on the IPv6 address of this machine */
    public TestExchange(String method, String target, int port) {
        String[] parts = target.split("\\?", 2);
        request = new MockHttpServletRequest(method, parts[0]);
        request.setQueryString(parts.length == 1 ? null : parts[1]);
        request.setLocalAddr("0:0:0:0:0:0:0:1");
        request.setLocalPort(port);
    }

    /** Sets a header of the request. */
    public void header(String name, String value) {
        request.removeHeader(name);
        request.addHeader(name, value);
    }

    public ApiRequest request() {
        return request(false);
    }

    /** @param trustsProxy the value of {@code polyqueue.forwarded-headers} */
    public ApiRequest request(boolean trustsProxy) {
        MemoryBudget budget = new MemoryBudget(MemoryBudget.MIN_BYTES);
        ClientLimits limits = ClientLimits.of(new ConnectionLimits(100), Duration.ofMinutes(1), budget);
        return new ApiRequest(
                new Exchange(request, new MockHttpServletResponse(), limits, null),
                new CrossSiteGuard(new AllowedHosts(List.of("queues.example"), null), false),
                trustsProxy);
    }

    public ApiResponse response() {
        return response;
    }

    /** A header of the response; null if there is none. */
    public @Nullable String responseHeader(String name) {
        return response.header(name);
    }

    /** Ends the exchange of the latest {@link #request}, as if its client had left. */
    public void close() {
        Exchange.of(request).close();
    }
}
