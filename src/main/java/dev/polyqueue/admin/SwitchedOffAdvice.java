package dev.polyqueue.admin;

import dev.polyqueue.platform.http.Problem;
import dev.polyqueue.platform.settings.ConsoleSettings;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.security.AdminRoutes;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.servlet.NoHandlerFoundException;

/** Tells callers how to enable the console or the test tools, which have no handlers while they are off. */
@RestControllerAdvice
class SwitchedOffAdvice {

    private final ConsoleSettings console;
    private final PolyqueueSettings settings;

    SwitchedOffAdvice(ConsoleSettings console, PolyqueueSettings settings) {
        this.console = console;
        this.settings = settings;
    }

    @ExceptionHandler(NoHandlerFoundException.class)
    void notFound(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (!console.isOn() && AdminRoutes.CONSOLE.matches(request)) {
            Problem.of(404, "ConsoleOff", "The console is off. To turn it on, set POLYQUEUE_CONSOLE=on")
                    .writeTo(response);
        } else if (!settings.hasTestTools() && AdminRoutes.TEST_TOOLS.matches(request)) {
            Problem.of(404, "TestToolsOff", "The test tools are off. To turn them on, set POLYQUEUE_TEST_TOOLS=true")
                    .writeTo(response);
        } else {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }
}
