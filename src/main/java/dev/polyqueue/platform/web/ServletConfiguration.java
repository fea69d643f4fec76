package dev.polyqueue.platform.web;

import dev.polyqueue.platform.web.ErrorFormat.Report;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.StandardHost;
import org.apache.catalina.valves.ErrorReportValve;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementContextAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsEndpointAutoConfiguration;
import org.springframework.boot.servlet.autoconfigure.actuate.web.ServletManagementContextAutoConfiguration;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.actuate.endpoint.web.WebMvcHealthEndpointExtensionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Spring MVC and the endpoints of the actuator in Tomcat, which listens on this machine only. The parts of Spring Boot are listed so
 * that each comes after those that it depends on. Tomcat is configured in code, because Spring Boot takes longer to read the
 * properties than Tomcat takes to start.
 */
@Configuration(proxyBeanMethods = false)
@Import({
    PropertyPlaceholderAutoConfiguration.class,
    ConfigurationPropertiesAutoConfiguration.class,
    TaskExecutionAutoConfiguration.class,
    DispatcherServletAutoConfiguration.class,
    WebMvcAutoConfiguration.class,
    HttpMessageConvertersAutoConfiguration.class,
    JacksonAutoConfiguration.class,
    EndpointAutoConfiguration.class,
    JacksonEndpointAutoConfiguration.class,
    WebEndpointAutoConfiguration.class,
    ManagementContextAutoConfiguration.class,
    ServletManagementContextAutoConfiguration.class,
    HealthContributorRegistryAutoConfiguration.class,
    HealthContributorAutoConfiguration.class,
    HealthEndpointAutoConfiguration.class,
    AvailabilityHealthContributorAutoConfiguration.class,
    AvailabilityProbesAutoConfiguration.class,
    WebMvcHealthEndpointExtensionAutoConfiguration.class,
    InfoContributorAutoConfiguration.class,
    InfoEndpointAutoConfiguration.class,
    MetricsEndpointAutoConfiguration.class,
    ApiNames.class,
    InvalidRequestAdvice.class,
    UnreadableRequestFilter.class
})
public class ServletConfiguration {

    private static final int MAX_THREADS = 10;
    private static final File TEMP_DIRECTORY = new File(System.getProperty("java.io.tmpdir"));

    @Bean
    TomcatServletWebServerFactory tomcat(Tls tls) {
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        factory.setBaseDirectory(TEMP_DIRECTORY); // by default, Tomcat creates two, which a kill would leave behind
        factory.setDocumentRoot(TEMP_DIRECTORY);
        factory.addContextValves(new ForwarderValve());
        factory.addConnectorCustomizers(connector -> customize(connector, tls.isOn()));
        factory.addContextCustomizers(ServletConfiguration::customize);
        return factory;
    }

    /** @param secure whether clients use HTTPS, which redirects must then name */
    private static void customize(Connector connector, boolean secure) {
        connector.setScheme(secure ? "https" : "http");
        AbstractHttp11Protocol<?> protocol = (AbstractHttp11Protocol<?>) connector.getProtocolHandler();
        protocol.setMaxThreads(MAX_THREADS);
        protocol.setMinSpareThreads(1);
    }

    private static void customize(Context context) {
        context.setDocBase(null); // there are no static files to serve
        ((StandardContext) context).setWorkDir(TEMP_DIRECTORY.getPath());
        StandardHost host = (StandardHost) context.getParent();
        host.getPipeline().addValve(new ErrorResponseValve());
        host.setErrorReportValveClass(
                ErrorResponseValve.class.getName()); // found in the pipeline, so Tomcat creates no other
    }

    /** Writes the errors of the servlet container as a line of JSON. Replaces Tomcat's HTML page. */
    private static final class ErrorResponseValve extends ErrorReportValve {

        @Override
        protected void report(Request request, Response response, @Nullable Throwable failure) {
            int status = response.getStatus();
            if (status < 400 || response.getContentWritten() > 0 || !response.setErrorReported()) {
                return;
            }
            Report report = Report.json(status);
            try {
                response.setContentType(report.contentType());
                response.setContentLength(report.body().length);
                response.getOutputStream().write(report.body());
                response.finishResponse();
            } catch (IOException | IllegalStateException e) {
                // the client has disconnected, or a response has already been started
            }
        }
    }
}
