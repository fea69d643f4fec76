package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows are those of a little-endian machine. The server runs as user 1000. */
class SocketTableTest {

    private static final String MAPPED = "0000000000000000FFFF00000100007F";
    private static final String LISTENER = row(MAPPED + ":1000", "0".repeat(32) + ":0000", 1000, 7);
    private static final String OUR_END = row(MAPPED + ":1000", MAPPED + ":A000", 1000, 8);

    @TempDir
    private Path directory;

    private static String row(String local, String remote, int uid, int inode) {
        return "   0: " + local + " " + remote + " 01 00000000:00000000 00:00000000 00000000  " + uid + "    0 " + inode
                + " 1\n";
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
    }

    private boolean isStranger(String host) {
        return new SocketTable(directory)
                .isStranger(new InetSocketAddress(host, 0xA000), new InetSocketAddress(host, 0x1000));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            127.0.0.1, tcp,  0100007F,                         1000, 9, false
            127.0.0.1, tcp,  0100007F,                         0,    9, false
            127.0.0.1, tcp,  0100007F,                         1001, 9, true
            127.0.0.1, tcp,  0100007F,                         0,    0, true
            127.0.0.1, tcp6, 0000000000000000FFFF00000100007F, 1000, 9, false
            127.0.0.1, tcp6, 0000000000000000FFFF00000100007F, 1001, 9, true
            ::1,       tcp6, 00000000000000000000000001000000, 1000, 9, false
            ::1,       tcp6, 00000000000000000000000001000000, 1001, 9, true
            """)
    void onlyAnOpenSocketOfOurUserOrRootIsNoStranger(
            String host, String file, String address, int uid, int inode, boolean stranger) throws IOException {
        write("self/status", "Name:\tjava\nUid:\t1000\t1000\t1000\t1000\n");
        write(
                "net/" + file,
                row(address + ":1000", address + ":A000", 1000, 8)
                        + row(address + ":A000", address + ":1000", uid, inode));

        assertThat(isStranger(host)).isEqualTo(stranger);
    }

    @Test
    void aClientIsAcceptedIfTheSystemDoesNotListIt() throws IOException {
        assertThat(isStranger("127.0.0.1")).as("without a table").isFalse();
        write("net/tcp6", "");
        assertThat(isStranger("127.0.0.1")).as("with an empty table").isFalse();
        write("net/tcp6", LISTENER + OUR_END);
        assertThat(isStranger("127.0.0.1")).as("from another network namespace").isFalse();
    }

    @Test
    void aResetDoesNotHideAStranger() throws IOException {
        write("net/tcp6", LISTENER);

        assertThat(isStranger("127.0.0.1")).isTrue();
    }
}
