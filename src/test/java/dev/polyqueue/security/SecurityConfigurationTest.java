package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.boot.web.servlet.DispatcherType;

class SecurityConfigurationTest {

    @Test
    void settingsThatLetLateBodiesPassUncheckedAreRefused() {
        SecurityFilterProperties filter = new SecurityFilterProperties();
        filter.setDispatcherTypes(Set.of(DispatcherType.REQUEST));

        assertThatThrownBy(() -> new SecurityConfiguration(filter))
                .hasMessageContaining("must contain REQUEST and ASYNC");
    }
}
