package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.http.HttpResponse;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Gives a class or a method the sole use of {@link SharedServer#EXCLUSIVE}, for example to count waiting receivers.
 * Afterwards, everything in the server's default accounts is deleted, and their clocks return to real time.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(UsesExclusiveServer.Turns.class)
public @interface UsesExclusiveServer {

    /**
     * Not a {@code ResourceLock}: a test that has waited for one of those holds it, but gets no thread until no other
     * class is left to start. All users of the server would then run alone, at the end.
     */
    final class Turns implements BeforeAllCallback, BeforeEachCallback {

        private static final Semaphore SERVER = new Semaphore(1, true);

        /** JUnit closes the turn after the class or method that took it. A method finds its class's turn. */
        @Override
        public void beforeAll(ExtensionContext context) {
            context.getStore(Namespace.create(Turns.class)).computeIfAbsent("turn", _ -> takeTurn());
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            beforeAll(context);
        }

        private static AutoCloseable takeTurn() {
            SERVER.acquireUninterruptibly();
            return () -> {
                try {
                    resetDefaultAccounts();
                } finally {
                    SERVER.release();
                }
            };
        }

        private static void resetDefaultAccounts() {
            String accounts = SharedServer.EXCLUSIVE.get().url() + "/_polyqueue/accounts/default";
            HttpResponse<String> response = Http.send(Http.request(accounts)
                    .header("Content-Type", "application/json")
                    .DELETE());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
        }
    }
}
