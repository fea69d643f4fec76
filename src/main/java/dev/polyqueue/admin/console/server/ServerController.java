package dev.polyqueue.admin.console.server;

import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the state of the server and its database, with warnings. */
@Tag(name = "Server")
@RestController
@ConditionalOnConsole
class ServerController {

    private final ServerStatusService status;

    ServerController(ServerStatusService status) {
        this.status = status;
    }

    /** Shows the state of the server and its database. */
    @GetMapping("/_polyqueue/server")
    ServerView showServer() {
        return status.status();
    }
}
