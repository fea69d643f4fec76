package dev.polyqueue.launcher;

import dev.polyqueue.cache.FileTrees;
import dev.polyqueue.cache.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A server process started by a launcher. It may have exited since.
 *
 * @param startTime the start time in epoch milliseconds, which tells the process from a later one with the same PID
 * @param directory the temporary directory with its data
 */
record ServerProcess(long pid, long startTime, Path directory) {

    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    static ServerProcess of(Process process, Path directory) {
        return new ServerProcess(process.pid(), startTime(process.info()), directory);
    }

    boolean isRunning() {
        return handle().isPresent();
    }

    /**
     * Identifies the process by its command line or its start time. Neither is enough: start times on Linux shift when
     * the clock is set, and Windows does not show command lines.
     */
    private Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid).filter(ServerProcess::isRunning).filter(process -> {
            ProcessHandle.Info info = process.info();
            return info.commandLine().orElse("").contains(directory.toString())
                    || (startTime != 0 && startTime(info) == startTime);
        });
    }

    private static long startTime(ProcessHandle.Info info) {
        return info.startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    /** A zombie counts as alive but has no command. In a container, nothing may ever reap it. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    /**
     * Stops the server and deletes its data. The data is disposable, so the server is killed, which also works while it
     * is starting or hung. PostgreSQL is first asked to stop, so that it frees its shared memory.
     */
    void end() throws IOException {
        Optional<ProcessHandle> server = handle();
        List<ProcessHandle> all = new ArrayList<>(Processes.runningFrom(directory));
        if (server.isPresent()) {
            all.add(server.get());
            all.addAll(server.get().descendants().toList());
            server.get().destroyForcibly();
        }
        all.forEach(ProcessHandle::destroy);
        if (!Polling.await(END_TIMEOUT, () -> all.stream().noneMatch(ServerProcess::isRunning))) {
            all.forEach(ProcessHandle::destroyForcibly);
        }
        if (!Polling.await(END_TIMEOUT, () -> tryToDelete(directory))) {
            throw new IOException("Cannot delete " + directory);
        }
    }

    /** Returns false if the directory remains, for example because an exiting process is still writing to it. */
    static boolean tryToDelete(Path directory) {
        try {
            FileTrees.delete(directory);
            return true;
        } catch (IOException _) {
            return Files.notExists(directory, LinkOption.NOFOLLOW_LINKS);
        }
    }
}
