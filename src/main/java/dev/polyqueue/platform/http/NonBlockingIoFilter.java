package dev.polyqueue.platform.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first filter. Everything behind it sees a request whose body is in memory, and writes its response into memory.
 * So Spring can use blocking streams, and still no thread ever waits for a client.
 */
final class NonBlockingIoFilter extends HttpFilter {

    private static final long serialVersionUID = 1;
    private static final Logger log = LoggerFactory.getLogger(NonBlockingIoFilter.class);

    private final transient ClientLimits limits;
    private final transient CrossSiteGuard guard;
    private final transient BodyFilter.Selector filters;
    private final boolean trustsProxy;

    NonBlockingIoFilter(ClientLimits limits, CrossSiteGuard guard, BodyFilter.Selector filters, boolean trustsProxy) {
        this.filters = filters;
        this.limits = limits;
        this.guard = guard;
        this.trustsProxy = trustsProxy;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException {
        Exchange exchange = Exchange.find(request);
        if (exchange == null) {
            exchange = new Exchange(request, response, limits, filters.select(request));
            if (!exchange.readBody()) {
                return;
            }
        } else {
            exchange.cutIfRevoked();
            if (exchange.isCut() || exchange.runResumed()) {
                return;
            }
        }
        try {
            if (exchange.hasBegun()) {
                chain.doFilter(request, response);
            } else {
                begin(exchange, chain);
            }
        } catch (IOException | ServletException | RuntimeException | Error bug) {
            log.error(
                    "Failed to respond to {} {}",
                    request.getMethod(),
                    exchange.request().getRequestURI(),
                    bug);
            exchange.fail(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        }
        exchange.finish();
    }

    private void begin(Exchange exchange, FilterChain chain) throws IOException, ServletException {
        BufferedRequest request =
                new BufferedRequest(exchange.request(), exchange.body().bytes());
        try {
            BufferedResponse response = exchange.begin();
            ApiRequest wire = new ApiRequest(exchange, guard, trustsProxy);
            wire.attachTo(request);
            TreeBudget.begin(wire);
            chain.doFilter(request, response);
        } finally {
            TreeBudget.end();
            request.endFirstDispatch();
        }
    }
}
