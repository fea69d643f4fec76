package dev.polyqueue.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.testing.ServerProcess;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class ServerPortTest {

    @ParameterizedTest
    @ValueSource(strings = {"abc", "70000", "-5", "", "9324 ", "123456"})
    void thePortMustBeANumberFrom0To65535(String port) {
        assertThatThrownBy(() -> ServerPort.of(environment(port)))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage(
                        "polyqueue.port (POLYQUEUE_PORT) must be a number from 0 to 65535, but is \"" + port + "\".");
    }

    @Test
    void aPortInUseIsRefused() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            ServerPort port = new ServerPort(taken.getLocalPort(), null);
            assertThatThrownBy(port::checkFree)
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessage(
                            "Port " + taken.getLocalPort()
                                    + " is already in use. Stop the program that is using it, or set POLYQUEUE_PORT to another port.");
        }
    }

    @Test
    void checkingAFreePortDoesNotOccupyIt() {
        int free = ServerProcess.freePort();
        new ServerPort(free, null).checkFree();
        assertThatCode(() -> new ServerSocket(free).close()).doesNotThrowAnyException();
    }

    @Test
    void missingPermissionForAPortIsExplained() {
        assertThat(new ServerPort(80, null).describe(new BindException("Permission denied")))
                .isEqualTo("Only root can listen on port 80 (Permission denied)."
                        + " Set POLYQUEUE_PORT to 1024 or higher.");
    }

    @Test
    void theServerAddressMustBelongToThisMachine() {
        assertThatThrownBy(() -> new ServerPort(0, "192.0.2.1").checkFree())
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("192.0.2.1")
                .hasMessageContaining("server.address");
    }

    @Test
    void anUnknownHostIsRefusedAsServerAddress() {
        assertThatThrownBy(() -> new ServerPort(0, "no such host").checkFree())
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("server.address must be an address of this machine, but is \"no such host\"");
    }

    private static StandardEnvironment environment(String port) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of("server.port", port)));
        return environment;
    }
}
