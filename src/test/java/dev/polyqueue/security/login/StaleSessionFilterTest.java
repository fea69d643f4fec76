package dev.polyqueue.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.security.keys.UserDirectory;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;

class StaleSessionFilterTest {

    @ParameterizedTest
    @CsvSource({"PT12H, false", "PT12H1S, true"})
    void aSessionEndsTwelveHoursAfterItsLogin(Duration age, boolean ended) throws Exception {
        MockHttpSession session = new MockHttpSession();
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setSession(session);
        Instant now = Instant.ofEpochMilli(session.getCreationTime()).plus(age);

        new StaleSessionFilter(new UserDirectory(), () -> now)
                .doFilter(request, new MockHttpServletResponse(), new MockFilterChain());

        assertThat(session.isInvalid()).isEqualTo(ended);
    }

    /** The requests come 20 and 25 minutes after the login, and say for how many milliseconds their pages were idle. */
    @ParameterizedTest
    @CsvSource({
        "1800, 1200000, 1500000, true",
        "1800, 1200000, 9223372036854775807, true",
        "1800, 1200000, 60000, false",
        "1800, 0, 1500000, false",
        "1800, 1200000, , false",
        "1800, 1200000, nonsense, false",
        "200, 0, 0, true",
        "0, 1200000, 1500000, false"
    })
    void onlyTheUsersActivityKeepsASessionAlive(int timeout, String first, @Nullable String second, boolean ended)
            throws Exception {
        MockHttpSession session = new MockHttpSession();
        session.setMaxInactiveInterval(timeout);

        request(session, 20, first);
        request(session, 25, second);
        request(session, 31, "0");

        assertThat(session.isInvalid()).isEqualTo(ended);
    }

    private static void request(MockHttpSession session, int minute, @Nullable String idle) throws Exception {
        if (session.isInvalid()) {
            return;
        }
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setSession(session);
        if (idle != null) {
            request.addHeader("Polyqueue-Idle", idle);
        }
        Instant now = Instant.ofEpochMilli(session.getCreationTime()).plus(Duration.ofMinutes(minute));
        new StaleSessionFilter(new UserDirectory(), () -> now)
                .doFilter(request, new MockHttpServletResponse(), new MockFilterChain());
    }
}
