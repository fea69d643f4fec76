package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.http.HttpResponse;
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

        @Override
        public void afterEach(ExtensionContext context) {
            if (context.getRequiredTestMethod().isAnnotationPresent(UsesExclusiveServer.class)) {
                afterAll(context);
            }
        }

        @Override
        public void afterAll(ExtensionContext context) {
            String accounts = SharedServer.EXCLUSIVE.get().url() + "/_polyqueue/accounts/default";
            HttpResponse<String> response = Http.send(Http.request(accounts)
                    .header("Content-Type", "application/json")
                    .DELETE());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
        }
    }
}
