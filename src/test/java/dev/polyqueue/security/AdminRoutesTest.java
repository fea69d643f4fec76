package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletRequest;

class AdminRoutesTest {

    /** Only operators may send a change, and a read-only console and the audit log depend on it too. */
    @ParameterizedTest
    @CsvSource({"GET, false", "HEAD, false", "POST, true", "PUT, true", "PATCH, true", "DELETE, true", "get, true"})
    void everyMethodButTheSafeOnesIsAChange(String method, boolean isChange) {
        assertThat(AdminRoutes.CHANGES.matches(new MockHttpServletRequest(method, "/_polyqueue/accounts/1")))
                .isEqualTo(isChange);
    }
}
