package dev.polyqueue.platform.database;

import dev.polyqueue.testing.TestDatabase;
import org.springframework.mock.env.MockEnvironment;

/** The settings for {@link DatabaseCommands} on a test's database. */
public final class CommandSettings {

    private CommandSettings() {}

    public static MockEnvironment settings(TestDatabase database) {
        return new MockEnvironment()
                .withProperty("polyqueue.database.url", database.url())
                .withProperty("polyqueue.database.user", database.user())
                .withProperty("polyqueue.database.password", database.password());
    }
}
