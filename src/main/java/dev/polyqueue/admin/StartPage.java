package dev.polyqueue.admin;

import dev.polyqueue.platform.openapi.OpenApiConfiguration;
import dev.polyqueue.platform.settings.ConsoleSettings;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Redirects browsers from the server's address to the console, or to Swagger UI if the console is off. */
@RestController
class StartPage {

    private final ConsoleSettings console;

    StartPage(ConsoleSettings console) {
        this.console = console;
    }

    @GetMapping("/")
    void open(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.sendRedirect(
                request.getContextPath() + (console.isOn() ? ConsoleSettings.PAGE : OpenApiConfiguration.PAGE));
    }
}
