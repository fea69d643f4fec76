package dev.polyqueue.security.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class StaleSessionFilterTest {

    @ParameterizedTest
    @CsvSource({"PT12H, false", "PT12H1S, true"})
    void aSessionEndsTwelveHoursAfterItsLogin(Duration age, boolean ended) throws Exception {
        MockHttpSession session = new MockHttpSession();
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setSession(session);
        Instant now = Instant.ofEpochMilli(session.getCreationTime()).plus(age);

        new StaleSessionFilter(new Users(), () -> now).doFilter(request, new MockHttpServletResponse(), new MockFilterChain());

        assertThat(session.isInvalid()).isEqualTo(ended);
    }
}
