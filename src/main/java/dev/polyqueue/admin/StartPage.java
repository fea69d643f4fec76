package dev.polyqueue.admin;

import dev.polyqueue.admin.console.ConsoleAccess;
import dev.polyqueue.platform.openapi.OpenApiConfiguration;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Redirects browsers from the server's address to the console, or to Swagger UI if the console is off. */
@RestController
class StartPage {

    private final ConsoleAccess console;

    StartPage(ConsoleAccess console) {
        this.console = console;
    }

    @GetMapping("/")
    void open(HttpServletResponse response) throws IOException {
        response.sendRedirect(console.isOn() ? ConsoleAccess.PAGE : OpenApiConfiguration.PAGE);
    }
}
