package dev.polyqueue.platform.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes how to run PostgreSQL's programs: the wrapper commands, and the user that owns the files.
 *
 * <p>On Linux, {@code setpriv} (if installed) makes the kernel send SIGINT, PostgreSQL's fast shutdown, when this
 * process dies. Nothing else can stop PostgreSQL after {@code kill -9}. {@code setsid} shields it from Ctrl-C in the
 * terminal, which would stop it while requests are still running.
 *
 * <p>PostgreSQL refuses to run as root. If this process is root, PostgreSQL runs as the owner of the data. If that is
 * root too, it runs in a user namespace or, where containers forbid those, as an unprivileged user. A user who is
 * not in {@code /etc/passwd} gets a user namespace too: {@code initdb} needs a name, and there it is {@code nobody}.
 *
 * @param prefix the wrapper commands with their options, such as {@code setsid setpriv --pdeathsig INT}
 * @param owner the user that must own the data; null for the user of this process
 */
record LaunchMode(List<String> prefix, @Nullable FileOwner owner) {

    private static final List<String> OWN_SESSION = List.of("setsid");
    private static final List<String> ON_PARENT_DEATH = List.of("--pdeathsig", "INT");
    private static final List<String> IN_USER_NAMESPACE = List.of("unshare", "-U", "setpriv");
    private static final FileOwner ROOT = new FileOwner(0, 0, "root");

    /**
     * Chooses the mode for this system and these files.
     *
     * @param directory the data directory. If root starts the server, PostgreSQL runs as the owner of this directory,
     *     so that the owner can still use the data later
     * @param data the cluster's subdirectory, which may not exist yet. Its owner is used if root owns the data
     *     directory
     */
    static LaunchMode choose(Path directory, Path data) {
        if (!System.getProperty("os.name").equals("Linux")) {
            return new LaunchMode(List.of(), null);
        }
        if (!runsAsRoot()) {
            return forUser();
        }
        Optional<FileOwner> owner = Stream.of(directory, data)
                .filter(Files::exists)
                .map(LaunchMode::owner)
                .filter(each -> !each.isRoot())
                .filter(each -> each.hasName() || Files.exists(data)) // initdb needs a user with a name
                .findFirst();
        return owner.isPresent() ? forOwner(owner.get(), directory) : forRoot();
    }

    /** Whether the programs run as another user, who may lack access that this process has. */
    boolean changesUser() {
        return owner != null && !owner.isRoot();
    }

    /** The name of the user that the programs run as, for messages. */
    String ownerName() {
        return owner == null ? System.getProperty("user.name") : owner.name();
    }

    /** Transfers files to the user that must own the data, if another user owns them. */
    void changeOwner(Path files) {
        if (owner == null) {
            return;
        }
        try {
            owner.takeOwnership(files);
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot change the owner of " + files + " to " + owner.name(), e);
        }
    }

    List<String> command(String program, List<String> arguments) {
        return Stream.of(prefix, List.of(program), arguments)
                .flatMap(List::stream)
                .toList();
    }

    private static LaunchMode forUser() {
        if (!userHasName()) {
            LaunchMode namespace = new LaunchMode(wrap(IN_USER_NAMESPACE), null);
            if (namespace.works()) {
                return namespace;
            }
        }
        LaunchMode mode = new LaunchMode(wrap(List.of("setpriv")), null);
        return mode.works() ? mode : new LaunchMode(List.of(), null);
    }

    private static boolean userHasName() {
        try {
            return !Files.getOwner(Path.of("/proc/self")).getName().matches("\\d+");
        } catch (IOException _) {
            return true;
        }
    }

    private static LaunchMode forOwner(FileOwner owner, Path directory) {
        LaunchMode mode = runAs(owner);
        if (!mode.works()) {
            throw new EmbeddedPostgresException("The data directory " + directory + " belongs to " + owner.name()
                    + ", but Polyqueue is running as root and cannot start PostgreSQL as another user because"
                    + " setpriv failed. Run Polyqueue as " + owner.name()
                    + ", or set POLYQUEUE_DATA_DIR to another directory.");
        }
        return mode;
    }

    private static FileOwner owner(Path file) {
        try {
            return FileOwner.of(file);
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot read the owner of " + file, e);
        }
    }

    private static LaunchMode forRoot() {
        LaunchMode namespace = new LaunchMode(wrap(IN_USER_NAMESPACE), ROOT);
        if (namespace.works()) {
            return namespace;
        }
        for (String user : List.of("postgres", "nobody")) {
            Optional<LaunchMode> mode = findUser(user).map(LaunchMode::runAs).filter(LaunchMode::works);
            if (mode.isPresent()) {
                return mode.get();
            }
        }
        throw new EmbeddedPostgresException(
                "PostgreSQL cannot run as root, and Polyqueue cannot start it as another user: both"
                        + " unshare -U and setpriv (with the users postgres and nobody) failed. Run Polyqueue as a"
                        + " non-root user, or set POLYQUEUE_DATABASE_URL to use your own PostgreSQL.");
    }

    private static LaunchMode runAs(FileOwner user) {
        return new LaunchMode(
                wrap(List.of("setpriv", "--reuid=" + user.uid(), "--regid=" + user.gid(), "--clear-groups")), user);
    }

    private static Optional<FileOwner> findUser(String user) {
        try (Stream<String> users = Files.lines(Path.of("/etc/passwd"))) {
            return users.map(line -> line.split(":"))
                    .filter(fields -> fields.length > 3 && fields[0].equals(user))
                    .map(fields -> new FileOwner(Integer.parseInt(fields[2]), Integer.parseInt(fields[3]), user))
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private boolean works() {
        return tryRun("true", List.of());
    }

    /** Runs one of the system's programs as PostgreSQL's user, and returns whether it succeeded. */
    boolean tryRun(String program, List<String> arguments) {
        try {
            Process process = new ProcessBuilder(command(program, arguments))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException _) {
            return false; // the program is not installed
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean runsAsRoot() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException _) {
            return System.getProperty("user.name").equals(ROOT.name());
        }
    }

    private static List<String> wrap(List<String> middle) {
        return Stream.of(OWN_SESSION, middle, ON_PARENT_DEATH)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * The owner of files, identified by number because users in containers may have no name.
     *
     * @param uid the user's id
     * @param gid the id of the user's group
     * @param name the user's name, or the uid if there is none
     */
    record FileOwner(int uid, int gid, String name) {

        /** Returns the owner of a file, without following links. */
        static FileOwner of(Path file) throws IOException {
            return new FileOwner(
                    (int) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS),
                    (int) Files.getAttribute(file, "unix:gid", LinkOption.NOFOLLOW_LINKS),
                    Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).getName());
        }

        boolean isRoot() {
            return uid == 0;
        }

        boolean hasName() {
            return !name.equals(Integer.toString(uid));
        }

        /** Changes the owner of a directory tree to this user, unless this user already owns the top directory. */
        void takeOwnership(Path top) throws IOException {
            if (of(top).uid() == uid) {
                return;
            }
            try (Stream<Path> tree = Files.walk(top)) {
                // Children first: if this is interrupted, the top keeps its old owner, so the next start tries again
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
                    Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
    }
}
