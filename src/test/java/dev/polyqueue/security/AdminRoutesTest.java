package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletRequest;

class AdminRoutesTest {

    /** Roles, a read-only console, the audit log and the guard against other sites depend on it. */
    @ParameterizedTest
    @CsvSource({"GET, false", "HEAD, false", "POST, true", "PUT, true", "PATCH, true", "DELETE, true", "get, true"})
    void everyMethodButTheSafeOnesIsAChange(String method, boolean isChange) {
        assertThat(AdminRoutes.CHANGES.matches(new MockHttpServletRequest(method, "/_polyqueue/accounts/1")))
                .isEqualTo(isChange);
    }

    @ParameterizedTest
    @CsvSource({"POST, plan, false", "PUT, plan, true", "POST, apply, true", "POST, plan/x, true", "GET, apply, false"})
    void everyChangeButAPlanIsAWrite(String method, String path, boolean isWrite) {
        assertThat(AdminRoutes.WRITES.matches(new MockHttpServletRequest(method, "/_polyqueue/queue-file/" + path)))
                .isEqualTo(isWrite);
    }
}
