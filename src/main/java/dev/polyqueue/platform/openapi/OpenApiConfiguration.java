package dev.polyqueue.platform.openapi;

import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import dev.polyqueue.platform.web.HttpApi;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Where Swagger UI is found. {@link SwaggerUiServlet} serves it. */
@Configuration(proxyBeanMethods = false)
public class OpenApiConfiguration {

    public static final String PAGE = "/swagger-ui.html";



    @Bean
    RouterFunction<ServerResponse> documents() {
        RouterFunctions.Builder documents = RouterFunctions.route();
        for (ApiDocument document : ApiDocument.values()) {
            documents.GET(
                    document.path(),
                    request -> ServerResponse.ok()
                            .contentType(MediaType.APPLICATION_YAML)
                            .body(new ClassPathResource(document.path())));
        }
        return documents.build();
    }
}
