package dev.polyqueue.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.security.keys.UserDirectory;
import java.time.Duration;
import java.time.Instant;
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
}
