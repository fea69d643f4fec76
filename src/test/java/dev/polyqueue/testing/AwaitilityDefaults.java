package dev.polyqueue.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Keeps a wait from failing because the machine is busy, or because a thread of another test has died, since tests run
 * beside each other. JUnit loads this class through {@code META-INF/services}.
 */
public final class AwaitilityDefaults implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Patience.TIMEOUT);
        // Awaitility would wait 100 ms before it looks at all, and most conditions hold much sooner
        Awaitility.setDefaultPollInterval((polls, _) -> Duration.ofMillis(Math.min(10L * polls, 100)));
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
