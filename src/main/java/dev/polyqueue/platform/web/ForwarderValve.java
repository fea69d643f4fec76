package dev.polyqueue.platform.web;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.UUID;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/**
 * Lets Tomcat serve only {@link ServletForwarder}. Other programs on this machine can connect to Tomcat's port too, and would avoid
 * the checks of the server's port, such as that of client certificates.
 */
final class ForwarderValve extends ValveBase {

    static final String HEADER = "Polyqueue-Forwarder";

    /** Random, and known only to this process. */
    static final String SECRET = UUID.randomUUID().toString();

    ForwarderValve() {
        super(true); // supports asynchronous requests
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        String given = request.getHeader(HEADER);
        if (given != null
                && MessageDigest.isEqual(
                        given.getBytes(StandardCharsets.UTF_8), SECRET.getBytes(StandardCharsets.UTF_8))) {
            getNext().invoke(request, response);
        } else {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
        }
    }
}
