package dev.polyqueue.platform.http;

import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.io.File;
import java.util.Arrays;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.StandardHost;
import org.apache.catalina.valves.ErrorReportValve;
import org.apache.tomcat.util.buf.EncodedSolidusHandling;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.core.Ordered;
import org.springframework.stereotype.Component;

/** Configures Tomcat beyond the {@code server.*} properties in {@code application.properties}. */
@Component
final class TomcatCustomizer implements WebServerFactoryCustomizer<TomcatServletWebServerFactory>, Ordered {

    /** Each connection has two such buffers. Tomcat's default is four times as large. */
    private static final String SOCKET_BUFFER_BYTES = "2048";

    private static final File TEMP_DIRECTORY = new File(System.getProperty("java.io.tmpdir"));

    private final ConnectionLimits limits;
    private final PolyqueueSettings settings;
    private final ConnectionMetrics meters;

    TomcatCustomizer(ConnectionLimits limits, PolyqueueSettings settings, ConnectionMetrics meters) {
        this.limits = limits;
        this.settings = settings;
        this.meters = meters;
    }

    /** After Spring Boot's own customizers. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        if (factory.getBaseDirectory() == null) {
            factory.setBaseDirectory(TEMP_DIRECTORY); // by default, Tomcat creates two, which a kill would leave behind
        }
        factory.setDocumentRoot(TEMP_DIRECTORY);
        factory.setProtocol(ServerProtocol.class.getName());
        factory.setHttp2(null); // whatever the settings say: its streams would escape the limit on connections
        factory.addEngineValves(new ConnectionValve());
        factory.addConnectorCustomizers(this::customize);
        factory.addContextCustomizers(TomcatCustomizer::customize);
    }

    private void customize(Connector connector) {
        ServerProtocol protocol = (ServerProtocol) connector.getProtocolHandler();
        protocol.endpoint().setAdditionalPorts(settings.portsBesides(connector.getPort()));
        meters.watch(protocol.endpoint());
        protocol.setMaxConnections(limits.connections());
        connector.setProperty("socket.appReadBufSize", SOCKET_BUFFER_BYTES);
        connector.setProperty("socket.appWriteBufSize", SOCKET_BUFFER_BYTES);
        // The engine's waits and SlowClients have their own deadlines. With 0, which also means none, Tomcat times out
        // requests whose context has ended. If its timer is late, that hits the next request, which never gets a
        // response.
        connector.setAsyncTimeout(Long.MAX_VALUE);
        // Receipt handles in paths contain anything. The APIs decode the raw path themselves.
        connector.setEncodedSolidusHandling(EncodedSolidusHandling.PASS_THROUGH.getValue());
        connector.setEncodedReverseSolidusHandling(EncodedSolidusHandling.PASS_THROUGH.getValue());
    }

    private static void customize(Context context) {
        context.setDocBase(null); // there are no static files to serve
        context.setSuspendWrappedResponseAfterForward(false); // the collected response is still to be written
        ((StandardContext) context).setWorkDir(TEMP_DIRECTORY.getPath());
        StandardHost host = (StandardHost) context.getParent();
        Arrays.stream(host.getPipeline().getValves())
                .filter(ErrorReportValve.class::isInstance)
                .forEach(host.getPipeline()::removeValve);
        host.getPipeline().addValve(new JsonErrorValve());
        host.setErrorReportValveClass(
                JsonErrorValve.class.getName()); // found in the pipeline, so Tomcat creates no other
    }
}
