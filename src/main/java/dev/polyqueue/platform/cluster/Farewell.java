package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.rollcall.RollCallService;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Tells the other servers that this one stops. */
@Component
final class Farewell {

    private static final FailureLog failures = new FailureLog(Farewell.class);

    /** A database that does not answer must not delay the stop. The others then find out for themselves. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final ApplicationContext server;
    private final RollCallService rollCall;

    Farewell(ApplicationContext server, RollCallService rollCall) {
        this.server = server;
        this.rollCall = rollCall;
    }

    @EventListener
    void stopping(ContextClosedEvent event) throws InterruptedException {
        if (server.equals(event.getApplicationContext())) {
            Thread.ofPlatform().name("farewell").daemon().start(this::leave).join(MAX_WAIT.toMillis());
        }
    }

    private void leave() {
        try {
            rollCall.leave();
        } catch (RuntimeException e) {
            failures.log(e, "Cannot tell the other servers that this one stops");
        }
    }
}
