package dev.polyqueue.platform.web;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.platform.web.ErrorFormat.Report;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes requests to the APIs, and those that are for none of them to Spring. */
final class RequestDispatcher {

    private static final Logger log = LoggerFactory.getLogger(RequestDispatcher.class);
    private static final Pattern HEALTH = Pattern.compile("/actuator/health(/\\w+)?");

    /** It takes less than a millisecond to parse so many bytes. */
    private static final int MAX_QUICK_BYTES = 64 * 1024;

    private final List<HttpApi> apis;
    private final Supplier<Stream<ErrorFormat>> errorFormats;
    private final ServletForwarder servlets;
    private final Executor workers;
    private final InstantSource wallClock;
    private final AllowedHosts hosts;
    private final boolean requiresTls;
    private final MemoryBudget budget;
    private volatile FormattedDate date = new FormattedDate(-1, AsciiString.EMPTY_STRING);

    /**
     * @param apis in the order in which they are asked whether a request is theirs
     * @param hosts the names by which browsers may reach the server
     * @param tls refuses requests that are not encrypted, if it is on
     */
    RequestDispatcher(
            List<HttpApi> apis,
            Supplier<Stream<ErrorFormat>> errorFormats,
            ServletForwarder servlets,
            Executor workers,
            InstantSource wallClock,
            AllowedHosts hosts,
            Tls tls,
            MemoryBudget budget) {
        this.apis = apis;
        this.errorFormats = errorFormats;
        this.servlets = servlets;
        this.workers = workers;
        this.wallClock = wallClock;
        this.hosts = hosts;
        this.requiresTls = tls.isOn();
        this.budget = budget;
    }

    /** Called by the thread of the connection, which must not be busy for long. */
    void dispatch(ApiRequest request, ApiResponse response) {
        if (requiresTls && !request.isSecure()) {
            if (isLocalHealthCheck(request)) {
                forward(request, response); // not to the APIs, some of which accept any path
            } else {
                response.sendError(400, "HttpsRequired", "This port speaks HTTPS. Begin the URL with https://");
            }
        } else if (request.isLongerThan(MAX_QUICK_BYTES)) {
            runOnWorker(() -> serve(request, response));
        } else {
            serve(request, response);
        }
    }

    /** Containers check their own health, and need no certificate for that. */
    private static boolean isLocalHealthCheck(ApiRequest request) {
        return HEALTH.matcher(request.path()).matches()
                && (request.remoteHost().startsWith("127.")
                        || request.remoteHost().equals("0:0:0:0:0:0:0:1"));
    }

    private void serve(ApiRequest request, ApiResponse response) {
        try {
            for (HttpApi api : apis) {
                if (api.serve(request, response)) {
                    return;
                }
            }
            forward(request, response);
        } catch (RuntimeException | Error bug) {
            log.error("Failed to respond to {} {}", request.method(), request.path(), bug);
            refuse(request, HttpResponseStatus.INTERNAL_SERVER_ERROR, response);
        }
    }

    void forward(ApiRequest request, ApiResponse response) {
        if (request.hasForeignHost()) {
            response.sendError(
                    403,
                    "HostNotAllowed",
                    "Browsers may not use this server by this host name. To allow it, add it to POLYQUEUE_ALLOWED_HOSTS");
        } else if (request.isLongerThan(ApiRequest.MAX_BODY_BYTES)) {
            refuse(request, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, response);
        } else if (request.isThrottled()) {
            refuse(request, HttpResponseStatus.TOO_MANY_REQUESTS, response);
        } else {
            servlets.forward(request, () -> refuse(request, HttpResponseStatus.SERVICE_UNAVAILABLE, response));
        }
    }

    /** Responds with an error in the format of the API that the request is for. */
    void refuse(ApiRequest request, HttpResponseStatus status, ApiResponse response) {
        response.send(errorFormats
                .get()
                .filter(format -> format.fits(request))
                .findFirst()
                .map(format -> format.report(request, status.code()))
                .orElseGet(() -> Report.json(status.code())));
    }

    boolean allowsHost(@Nullable String host) {
        return hosts.allow(host);
    }

    MemoryBudget budget() {
        return budget;
    }

    void runOnWorker(Runnable task) {
        workers.execute(task);
    }

    /** The time in the format of the header {@code Date}. */
    AsciiString date() {
        long second = wallClock.millis() / 1000;
        FormattedDate current = date;
        if (current.second != second) {
            current = new FormattedDate(second, new AsciiString(DateFormatter.format(new Date(1000 * second))));
            date = current;
        }
        return current.text;
    }

    private record FormattedDate(long second, AsciiString text) {}
}
