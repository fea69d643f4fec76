package dev.polyqueue.api.oci.conformance.group;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.junit.OciRequestGuard;
import dev.polyqueue.testing.Slow;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.ws.rs.client.Client;
import javax.ws.rs.client.ClientBuilder;
import javax.ws.rs.client.ClientRequestContext;
import javax.ws.rs.client.ClientRequestFilter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Calls the Java client's guard as version 2 of OCI's SDK does. It is in this package for the bundle's Jersey. */
@Slow
class LegacySdkGuardIT {

    private static final String REFUSING = "dev.polyqueue.refusing-queue-hosts";
    private static final URI REAL = URI.create("https://messaging.eu-test-1.oci.invalid");
    private static final String REFUSAL = "blocked a request to " + REAL.getHost();

    private static boolean wasRefusing;

    private final OciRequestGuard guard = new OciRequestGuard();

    @BeforeAll
    static void refuse() {
        wasRefusing = System.setProperty(REFUSING, "true") != null;
    }

    @AfterAll
    static void restore() {
        if (!wasRefusing) {
            System.clearProperty(REFUSING);
        }
    }

    @Test
    void theShadedSdkIsGuarded() {
        var builder = shaded.com.oracle.oci.javasdk.javax.ws.rs.client.ClientBuilder.newBuilder();
        guard.customizeBuilder(builder);
        var client = builder.build();
        guard.customizeClient(client);

        assertThatThrownBy(() -> client.target(REAL).request().get()).hasMessageContaining(REFUSAL);
        client.close();
    }

    @Test
    void theModularSdkIsGuarded() throws Exception {
        List<ClientRequestFilter> filters = new ArrayList<>();
        OciRequestGuard.class.getMethod("customizeBuilder", ClientBuilder.class).invoke(guard, new Object[1]);
        guard.customizeClient(fake(Client.class, filter -> {
            filters.add((ClientRequestFilter) filter);
            return null;
        }));

        assertThatThrownBy(() -> filters.get(0).filter(fake(ClientRequestContext.class, none -> REAL)))
                .hasMessageContaining(REFUSAL);
    }

    /** Answers every call from its first argument. */
    private static <T> T fake(Class<T> type, UnaryOperator<@Nullable Object> answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answer.apply(arguments == null ? null : arguments[0])));
    }
}
