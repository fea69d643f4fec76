package dev.polyqueue.platform.web;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.web.server.servlet.ServletWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** The server's port. */
@Configuration(proxyBeanMethods = false)
public class WebConfiguration {

    /** The bean with all APIs, in the order in which they are asked whether a request is theirs. */
    public static final String APIS = "apis";

    @Bean
    Tls tls(PolyqueueSettings settings) {
        return new Tls(settings.tls());
    }

    @Bean
    ServletWebServerFactory webServer(
            @Value("${server.port}") int port,
            @Value("${server.address:}") String address,
            @Qualifier(APIS) List<HttpApi> apis,
            ObjectProvider<ErrorFormat> errorFormats,
            ServletContainer servlets,
            PolyqueueSettings settings,
            Environment environment,
            Tls tls,
            MemoryBudget budget,
            InstantSource wallClock) {
        InetSocketAddress publicAddress =
                address.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(address, port);
        AllowedHosts hosts = allowedHosts(settings, environment);
        ServletForwarder forwarder = new ServletForwarder(servlets::address);
        return initializers -> new HttpServer(
                publicAddress,
                tls,
                settings.idleTimeout(),
                workers -> new RequestDispatcher(
                        apis, errorFormats::stream, forwarder, workers, wallClock, hosts, tls, budget));
    }

    /** The names in the settings, and those in the public URLs of the APIs. */
    private static AllowedHosts allowedHosts(PolyqueueSettings settings, Environment environment) {
        List<String> names = new ArrayList<>(settings.allowedHosts());
        for (String api : List.of("sqs", "oci", "mns")) {
            String url = environment.getProperty("polyqueue." + api + ".public-base-url");
            if (url != null) {
                names.add(url.replaceFirst("^https?://([^/:]+).*", "$1"));
            }
        }
        return new AllowedHosts(names);
    }
}
