package dev.polyqueue.launcher;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds one kept server: a directory with a lock file, a description of the server, its socket and its log. */
final class Slot {

    /** A server that is silent for longer counts as hung. A false alarm costs only a restart. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);

    private static final String OUR_NAMESPACES = namespaces();

    /**
     * @param identity a checksum of the server's jar, Java and settings
     * @param namespaces the Linux namespaces in which its port, process ID and paths are valid
     */
    private record Description(String identity, ServerProcess process, String namespaces) {}

    private final Path directory;
    private @Nullable FileChannel lock;

    Slot(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    Path directory() {
        return directory;
    }

    Path socket() {
        return directory.resolve("socket");
    }

    Path log() {
        return directory.resolve("log");
    }

    private Path descriptionFile() {
        return directory.resolve("server");
    }

    /**
     * Locks the slot unless another run holds it, or another container's server is running in it. The operating system
     * releases the lock even if this process is killed.
     */
    boolean tryLock() throws IOException {
        FileChannel file = FileChannel.open(directory.resolve("lock"), CREATE, WRITE);
        lock = file;
        if (file.tryLock() == null || (isForeign() && isListening())) {
            unlock();
        }
        return lock != null;
    }

    void unlock() throws IOException {
        if (lock != null) {
            lock.close();
            lock = null;
        }
    }

    void describe(String identity, ServerProcess server) throws IOException {
        Files.write(
                descriptionFile(),
                List.of(
                        identity,
                        Long.toString(server.pid()),
                        Long.toString(server.startTime()),
                        server.directory().toString(),
                        OUR_NAMESPACES));
    }

    private static String namespaces() {
        StringBuilder names = new StringBuilder();
        for (String type : List.of("net", "pid", "mnt")) {
            try {
                names.append(Files.readSymbolicLink(Path.of("/proc/self/ns", type)));
            } catch (IOException _) {
                names.append('-'); // not Linux
            }
        }
        return names.toString();
    }

    private Optional<Description> description() {
        try {
            List<String> lines = Files.readAllLines(descriptionFile());
            Path data = Path.of(lines.get(3));
            // After a reboot, another user could have made a directory with that name
            boolean isOurs = String.valueOf(data.getFileName()).startsWith("polyqueue-")
                    && (Files.notExists(data, NOFOLLOW_LINKS)
                            || Files.getOwner(data, NOFOLLOW_LINKS).equals(Files.getOwner(directory)));
            ServerProcess process = new ServerProcess(Long.parseLong(lines.get(1)), Long.parseLong(lines.get(2)), data);
            return isOurs ? Optional.of(new Description(lines.get(0), process, lines.get(4))) : Optional.empty();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty(); // missing or damaged
        }
    }

    /** Whether a server was started here and has not been cleared. It may have exited. */
    boolean isUsed() {
        return description().isPresent();
    }

    boolean has(String identity) {
        return description().filter(server -> server.identity.equals(identity)).isPresent();
    }

    /** Whether the server was started in another container that shares the cache. It may have exited. */
    boolean isForeign() {
        return description()
                .filter(server -> !server.namespaces.equals(OUR_NAMESPACES))
                .isPresent();
    }

    /** Unlike a port or a process ID, the socket also works across containers. */
    boolean isListening() {
        try {
            ControlChannel.connect(socket()).close();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Empty for a server in another container. */
    Optional<ServerProcess> runningServer() {
        return description()
                .filter(server -> server.namespaces.equals(OUR_NAMESPACES))
                .map(Description::process)
                .filter(ServerProcess::isRunning);
    }

    /** Empty if there is no server, or if it is starting or hung. */
    Optional<Status> status() {
        if (runningServer().isEmpty()) {
            return Optional.empty();
        }
        try (ControlChannel channel = ControlChannel.connect(socket())) {
            channel.send(List.of(ControlChannel.STATUS));
            return Optional.of(Status.of(channel.receive(STATUS_TIMEOUT)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Ends the server, if there is one, and deletes its files. */
    void clear() throws IOException {
        Optional<Description> server = description();
        if (server.isPresent()) {
            server.get().process.end();
        }
        for (Path file : List.of(descriptionFile(), socket(), log())) {
            Files.deleteIfExists(file);
        }
    }
}
