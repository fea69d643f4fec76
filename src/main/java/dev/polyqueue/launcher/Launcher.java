package dev.polyqueue.launcher;

import dev.polyqueue.cache.CachedJar;
import dev.polyqueue.cache.UserCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Runs the commands {@code lease}, {@code status}, {@code stop} and {@code prepare}. */
public final class Launcher {

    private static final List<String> COMMANDS = List.of("lease", "status", "stop", "prepare");

    private Launcher() {}

    public static boolean isCommand(String name) {
        return COMMANDS.contains(name);
    }

    /** Runs a command, and returns the exit status: 0, or 1 after a failure. */
    public static int run(String command) {
        try {
            switch (command) {
                case "lease" -> new LeaseCommand(new RunVariables(System.getenv())).holdUntilInputEnds();
                case "status" -> status();
                case "prepare" -> CachedJar.of(runningJar("prepare")).prepareAndWait();
                default -> stop();
            }
            return 0;
        } catch (IOException | UncheckedIOException | InvalidLeaseException e) {
            System.err.println(e.getMessage());
            return 1;
        }
    }

    static Path runningJar(String command) throws IOException {
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        if (!Files.isRegularFile(jar)) {
            throw new IOException("The " + command + " command must be run as java -jar polyqueue.jar " + command);
        }
        return jar;
    }

    private static void status() throws IOException {
        int running = 0;
        for (Slot slot : slots()) {
            Optional<ServerProcess> server = slot.runningServer();
            if (server.isPresent()) {
                running++;
                String state = slot.status().map(Status::describe).orElse("starting or not responding");
                System.out.println("Process " + server.get().pid() + ": " + state + ". Log: " + slot.log());
            }
        }
        if (running == 0) {
            System.out.println("No kept server is running");
        }
    }

    private static void stop() throws IOException {
        int stopped = 0;
        for (Slot slot : slots()) {
            if (slot.isForeign()) {
                continue;
            }
            Optional<ServerProcess> server = slot.runningServer();
            slot.clear();
            if (server.isPresent()) {
                stopped++;
                System.out.println("Stopped process " + server.get().pid());
            }
        }
        if (stopped == 0) {
            System.out.println("No kept server is running");
        }
    }

    private static List<Slot> slots() throws IOException {
        Optional<UserCache> cache = UserCache.open();
        return cache.isEmpty() ? List.of() : new Slots(cache.get().directory()).all();
    }
}
