package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DatabaseCommandsTest {

    @Test
    void aSmallBackupDoesNotLookEmpty() {
        assertThat(DatabaseCommands.size(20_000)).isEqualTo("20.0 KB");
        assertThat(DatabaseCommands.size(1_000_000)).isEqualTo("1.0 MB");
        assertThat(DatabaseCommands.size(1_900_000_000)).isEqualTo("1,900.0 MB");
    }
}
