package dev.polyqueue.platform.http;

import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests that Tomcat refuses itself, because they are not valid HTTP, with a line of JSON instead of an HTML
 * page.
 */
final class JsonErrorValve extends ErrorReportValve {

    @Override
    protected void report(Request request, Response response, @Nullable Throwable failure) {
        int status = response.getStatus();
        if (status < 400 || response.getContentWritten() > 0 || !response.setErrorReported()) {
            return;
        }
        try {
            Problem.of(status).writeTo(response);
            response.finishResponse();
        } catch (IOException | IllegalStateException _) {
            // the client has disconnected, or a response has already been started
        }
    }
}
