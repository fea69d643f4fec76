package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Gives a class or a method the sole use of {@link SharedServer#EXCLUSIVE}, for example to count waiting receivers.
 * Afterwards, everything in the server's default accounts is deleted, and their clocks return to real time.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock("the exclusive server")
@ExtendWith(UsesExclusiveServer.Cleanup.class)
public @interface UsesExclusiveServer {

    /** Runs after the annotated class or method. */
    final class Cleanup implements AfterAllCallback, AfterEachCallback {

        private static final HttpClient HTTP = HttpClient.newHttpClient();

        @Override
        public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
            if (context.getRequiredTestMethod().isAnnotationPresent(UsesExclusiveServer.class)) {
                afterAll(context);
            }
        }

        @Override
        public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
            URI accounts = URI.create(SharedServer.EXCLUSIVE.get().url() + "/_polyqueue/accounts/default");
            HttpResponse<String> response = HTTP.send(
                    HttpRequest.newBuilder(accounts)
                            .header("Content-Type", "application/json")
                            .timeout(Duration.ofMinutes(1))
                            .DELETE()
                            .build(),
                    BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
        }
    }
}
