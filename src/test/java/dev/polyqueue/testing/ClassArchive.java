package dev.polyqueue.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Class data sharing for the libraries of {@link ServerProcess}, so that it starts sooner. Servers list the classes
 * that they load, until one is ready. The archive is then made from its list, and later servers use it.
 */
final class ClassArchive {

    private static final Path ARCHIVE = Path.of("target", "server-classes.jsa");

    private static boolean begun;
    private static volatile boolean complete;

    private ClassArchive() {}

    /** The options of a JVM that uses the archive, or else writes its list of classes to the given file. */
    static synchronized List<String> options(Path list) {
        return begun ? optionsIfComplete() : List.of("-XX:DumpLoadedClassList=" + list);
    }

    /** The options of a JVM that uses the archive, or none. */
    static List<String> optionsIfComplete() {
        return complete ? List.of("-XX:SharedArchiveFile=" + ARCHIVE.toAbsolutePath()) : List.of();
    }

    /**
     * Begins to make the archive, unless that has happened or there is no list. If it fails, servers start without it.
     *
     * @param java the command of the servers, up to their class path
     * @param libraries the beginning of their class path, which must not have a directory
     */
    static synchronized void create(Path list, List<String> java, String libraries) {
        if (begun || !Files.exists(list)) {
            return;
        }
        begun = true;
        try {
            List<String> lines = Files.readAllLines(list);
            // The server is still writing, so the last line may be cut off
            Path classes = Files.write(Path.of("target", "server-classes.lst"), lines.subList(0, lines.size() - 1));
            List<String> command = new ArrayList<>(java);
            Stream.of(
                            "-Xshare:dump",
                            "-XX:SharedClassListFile=" + classes,
                            "-XX:SharedArchiveFile=" + ARCHIVE,
                            "-cp",
                            libraries)
                    .forEach(command::add);
            TestEnvironment.process(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Path.of("target", "server-classes.log").toFile())
                    .start()
                    .onExit()
                    .thenAccept(process -> complete = process.exitValue() == 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
