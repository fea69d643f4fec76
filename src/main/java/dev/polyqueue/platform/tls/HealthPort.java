package dev.polyqueue.platform.tls;

import dev.polyqueue.platform.http.ServerProtocol;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Map;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.AbstractProtocol;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/**
 * Serves health probes in plain HTTP when the main port requires TLS and possibly a client certificate.
 * {@code management.server.port} could do that too, but would also move the metrics to that port.
 */
@Component
final class HealthPort implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

    private static final Map<String, String> HEALTH_GROUPS =
            Map.of("/actuator/health/readiness", "readiness", "/actuator/health/liveness", "liveness");

    private final @Nullable Integer port;
    private final ServerProperties server;
    private final ObjectProvider<HealthEndpoint> health;

    HealthPort(PolyqueueSettings settings, ServerProperties server, ObjectProvider<HealthEndpoint> health) {
        this.port = settings.tls().healthPort();
        this.server = server;
        this.health = health;
    }

    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        if (port == null || !Ssl.isEnabled(server.getSsl())) {
            return;
        }
        Connector connector = new Connector(new ServerProtocol());
        connector.setPort(port);
        AbstractProtocol<?> protocol = (AbstractProtocol<?>) connector.getProtocolHandler();
        protocol.setAddress(server.getAddress());
        protocol.setMinSpareThreads(1);
        protocol.setMaxThreads(4);
        protocol.setMaxConnections(64);
        protocol.setConnectionTimeout(2_000);
        connector.setProperty("maxKeepAliveRequests", "1");
        factory.addAdditionalConnectors(connector);
        factory.addEngineValves(new ProbeValve(connector));
    }

    private HttpStatus probe(Request request) {
        String name = HEALTH_GROUPS.get(String.valueOf(request.getRequestURI()));
        HealthDescriptor result = name == null ? null : health.getObject().healthForPath(name);
        if (result == null) {
            return HttpStatus.NOT_FOUND;
        }
        return result.getStatus().equals(Status.UP) ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE;
    }

    /** Handles every request to the health port, so that none can reach an API without TLS. */
    private final class ProbeValve extends ValveBase {

        private final Connector connector;

        ProbeValve(Connector connector) {
            super(true);
            this.connector = connector;
        }

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            if (connector.equals(request.getConnector())) {
                response.setStatus(probe(request).value());
            } else {
                getNext().invoke(request, response);
            }
        }
    }
}
