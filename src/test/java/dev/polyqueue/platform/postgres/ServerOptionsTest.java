package dev.polyqueue.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerOptionsTest {

    @ParameterizedTest
    @CsvSource({"Mac OS X, fsync_writethrough", "Windows 11, fsync", "Windows Server 2022, fsync"})
    void onlyADurableServerFlushesTheDrivesCache(String system, String method) {
        assertThat(ServerOptions.syncMethod(system, true)).contains("wal_sync_method=" + method);
        assertThat(ServerOptions.syncMethod(system, false)).isEmpty();
    }
}
