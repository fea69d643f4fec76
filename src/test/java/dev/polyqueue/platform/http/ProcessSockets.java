package dev.polyqueue.platform.http;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The sockets of a process, as Linux lists them. On other systems, the test that asks is skipped. */
final class ProcessSockets {

    private static final String LISTENING = "0A";

    private ProcessSockets() {}

    /** The names of its open sockets, such as {@code socket:[4711]}. */
    static Set<String> of(long pid) throws IOException {
        Path descriptors = Path.of("/proc/" + pid + "/fd");
        assumeTrue(Files.isDirectory(descriptors), "only Linux lists the sockets of a process in /proc");
        Set<String> sockets = new HashSet<>();
        try (Stream<Path> links = Files.list(descriptors)) {
            for (Path link : links.toList()) {
                try {
                    sockets.add(Files.readSymbolicLink(link).toString());
                } catch (NoSuchFileException closed) {
                    // since it was listed
                }
            }
        }
        sockets.removeIf(name -> !name.startsWith("socket:"));
        return sockets;
    }

    /** The TCP ports on which it accepts connections. */
    static Set<Integer> listeningPorts(long pid) throws IOException {
        Set<String> sockets = of(pid);
        Set<Integer> ports = new HashSet<>();
        for (String protocol : List.of("tcp", "tcp6")) {
            Path table = Path.of("/proc/" + pid + "/net/" + protocol);
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] columns = line.strip().split("\\s+");
                if (columns[3].equals(LISTENING) && sockets.contains("socket:[" + columns[9] + "]")) {
                    ports.add(Integer.parseInt(columns[1].substring(columns[1].indexOf(':') + 1), 16));
                }
            }
        }
        return ports;
    }
}
