package dev.polyqueue.platform;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.secret.ClusterSecretService;
import dev.polyqueue.platform.push.SigningKeyService;
import dev.polyqueue.testing.LogCapture;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Runs in isolation, because servers of other tests in this process write to the same log. */
@Isolated
class ShutdownLogTest {

    @RegisterExtension
    final LogCapture jobLog = new LogCapture(JobFailureLog.class);

    @RegisterExtension
    final LogCapture keyLog = new LogCapture(SigningKeyService.class);

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aFailureToStoreTheSigningKeyIsAWarningUnlessTheServerStops(boolean stops, int warnings) throws Exception {
        CompletableFuture<byte[]> stored = new CompletableFuture<>();
        ClusterSecretService secrets = mock();
        when(secrets.getOrCreate(any(), any())).then(call -> stored.join());
        try (var context = new AnnotationConfigApplicationContext()) {
            context.registerBean("dataSource", Object.class);
            context.registerBean("entityManagerFactory", Object.class);
            context.registerBean(ClusterSecretService.class, () -> secrets);
            context.register(SchedulingConfiguration.class, SigningKeyService.class);
            context.refresh();
            SigningKeyService keys = context.getBean(SigningKeyService.class);
            context.publishEvent(mock(ApplicationReadyEvent.class));

            if (stops) {
                context.close();
            }
            stored.completeExceptionally(new IllegalStateException("Session/EntityManager is closed"));
            keys.prepared().get(1, MINUTES);
        }

        assertThat(keyLog.warningsWithStackTrace()).isEmpty();
        assertThat(jobLog.warningsWithStackTrace()).hasSize(warnings);
    }
}
