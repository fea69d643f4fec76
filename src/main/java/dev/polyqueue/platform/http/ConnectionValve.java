package dev.polyqueue.platform.http;

import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.AccessLog;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/**
 * Closes connections in ways that the servlet API does not offer. It relies on Tomcat's {@link ActionCode}s, which
 * tests pin.
 */
final class ConnectionValve extends ValveBase implements AccessLog {

    ConnectionValve() {
        super(true);
    }

    /** Closes the connection of an exchange that was {@linkplain Exchange#cut cut}. */
    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        getNext().invoke(request, response);
        Exchange exchange = Exchange.find(request);
        if (exchange != null && exchange.isCut() && !request.isAsync()) {
            response.setSuspended(true);
            response.getCoyoteResponse().action(ActionCode.CLOSE_NOW, null);
        }
    }

    /**
     * Called at the end of every request, even of those that Tomcat answers before any valve, such as
     * {@code OPTIONS *}. It does that with blocking calls, to read the rest of the body and for each pipelined
     * response, so such a connection is closed.
     */
    @Override
    public void log(Request request, Response response, long nanos) {
        Exchange exchange = Exchange.find(request);
        if (exchange == null || !request.isFinished()) {
            int status = response.getStatus();
            response.getCoyoteResponse().action(ActionCode.DISABLE_SWALLOW_INPUT, null);
            response.getCoyoteResponse().setStatus(status); // Tomcat has just turned a success into 500
        }
        if (exchange != null) {
            exchange.close();
        }
    }

    @Override
    public void setRequestAttributesEnabled(boolean enabled) {}

    @Override
    public boolean getRequestAttributesEnabled() {
        return false;
    }
}
