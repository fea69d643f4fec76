package dev.polyqueue.platform;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.settings.SettingAliases;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

class EphemeralServerTest {

    @ParameterizedTest
    @ValueSource(strings = {"polyqueue.database.url", "spring.datasource.url"})
    void itRefusesADatabaseInsteadOfCreatingItsTablesThere(String setting) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.setEnvironment(new MockEnvironment()
                    .withProperty("polyqueue.ephemeral", "true")
                    .withProperty(setting, "jdbc:postgresql://localhost/shop"));
            new SettingAliases().initialize(context);

            assertThatThrownBy(() -> new EphemeralServer().initialize(context))
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageContainingAll(setting, "cannot be set with polyqueue.ephemeral");
        }
    }
}
