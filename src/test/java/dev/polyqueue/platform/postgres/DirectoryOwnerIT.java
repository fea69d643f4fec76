package dev.polyqueue.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which user owns the data files and can still use them after root has started the server. */
class DirectoryOwnerIT {

    /** The uid of a user without a name, as in containers. */
    private static final int NAMELESS = 54_321;

    private static final String NAMED = "nobody";

    private final Path directory = DataDirectory.fresh();

    @Test
    @Slow
    void rootRunsPostgresAsTheOwnerOfTheDataDirectory() throws IOException {
        assumeTrue(LaunchMode.FileOwner.of(directory).isRoot(), "for root only");
        assumeTrue(othersMayEnter(directory), "only root may enter the build directory");
        int somebody = (int) Files.getAttribute(named(), "unix:uid");
        assumeTrue(somebody != 0, "there is no user " + NAMED);
        own(directory, somebody);

        for (int start = 1; start <= 2; start++) {
            try (EmbeddedPostgres postgres = EmbeddedPostgres.start(directory)) {
                assertThat(Files.getAttribute(Path.of("/proc/" + postgres.pid()), "unix:uid"))
                        .isEqualTo(somebody);
            }
            assertThat(notOf(somebody)).isEmpty();
        }
    }

    @Test
    @Slow
    void programsThatAnotherUserHasPutBesideTheJarAreIgnored() throws IOException {
        assumeTrue(LaunchMode.FileOwner.of(directory).isRoot(), "for root only");
        Path jar = Files.createFile(directory.resolve("polyqueue.jar"));
        Path programs = Files.createDirectory(directory.resolve("programs"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        assertThat(Binaries.beside(jar, "programs")).contains(programs);

        own(programs, NAMELESS);
        Files.setAttribute(link, "unix:uid", NAMELESS, LinkOption.NOFOLLOW_LINKS);

        assertThat(Binaries.beside(jar, "programs")).isEmpty();
        assertThat(Binaries.beside(jar, "link")).isEmpty();
    }

    @Test
    @Slow
    void filesOwnedByRootAreGivenBackToTheOwnerOfTheDataDirectory() throws IOException {
        assumeTrue(LaunchMode.FileOwner.of(directory).isRoot(), "for root only");
        assumeTrue(othersMayEnter(directory), "only root may enter the build directory");
        EmbeddedPostgres.start(directory).close();
        own(directory, NAMELESS);
        assertThat(notOf(NAMELESS)).contains(directory.resolve("pg18"));

        EmbeddedPostgres.start(directory).close();
        assertThat(notOf(NAMELESS)).isEmpty();
    }

    /** The start is tried although the permissions could not be changed, so the error is PostgreSQL's. */
    @Test
    @Slow
    void rootChangesNoPermissionsThroughALinkInTheDataDirectory() throws IOException {
        assumeTrue(LaunchMode.FileOwner.of(directory).isRoot(), "for root only");
        assumeTrue(othersMayEnter(directory), "only root may enter the build directory");
        Path target = Files.createDirectory(directory.resolve("of-root"));
        Files.writeString(target.resolve("PG_VERSION"), Binaries.major());
        Files.createFile(target.resolve("postgresql.conf"));
        Directories.setPermissions(target, "rwxr-xr-x");
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("pg18")).resolve("data"), target);
        own(directory, NAMELESS);

        assertThatThrownBy(() -> EmbeddedPostgres.start(directory)).hasMessageContaining("has wrong ownership");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
                .isEqualTo("rwxr-xr-x");
    }

    @Test
    @Slow
    void rootCanUseADataDirectoryWhoseOwnerHasNoUserName() throws IOException {
        assumeTrue(LaunchMode.FileOwner.of(directory).isRoot(), "for root only");
        own(directory, NAMELESS);
        EmbeddedPostgres.start(directory).close();
        assertThat(directory.resolve("pg18/data/PG_VERSION")).exists();
    }

    @Test
    void anUnusableDataDirectoryIsReportedWithItsOwnerAndARemedy() throws IOException {
        Path file = Files.createFile(directory.resolve("lock"));
        String owner = Files.getOwner(file).getName();
        String user = System.getProperty("user.name");
        assertThat(EmbeddedPostgresException.unusable(directory, file, new AccessDeniedException(file.toString())))
                .hasMessageStartingWith("The data directory " + directory + " cannot be used: permission denied: "
                        + file + ". It belongs to " + owner)
                .hasMessageContaining(owner.equals(user) ? "chmod -R u+rwX " : "chown -R " + user)
                .hasMessageContaining("POLYQUEUE_DATA_DIR");
        assertThat(EmbeddedPostgresException.unusable(
                        directory, file, new FileSystemException(file.toString(), null, "Read-only file system")))
                .hasMessageContaining("cannot be used: Read-only file system: " + file)
                .hasMessageContaining("POLYQUEUE_DATA_DIR");
    }

    @Test
    @Slow
    void aFileInPlaceOfTheDataDirectoryIsReported() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertThatThrownBy(() -> EmbeddedPostgres.start(file))
                .isInstanceOf(EmbeddedPostgresException.class)
                .hasMessageContaining("file already exists: " + file)
                .hasMessageNotContaining("Exception");
        assertThat(EmbeddedPostgresException.reason(new NoSuchFileException("/nowhere")))
                .isEqualTo("no such file or directory: /nowhere");
    }

    /** Creates a file owned by the user {@link #NAMED}, or by root if there is no such user. */
    private Path named() throws IOException {
        Path file = Files.createFile(directory.resolve("named"));
        try {
            Files.setOwner(
                    file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(NAMED));
        } catch (UserPrincipalNotFoundException e) {
            return file;
        }
        return file;
    }

    private List<Path> notOf(int uid) throws IOException {
        try (Stream<Path> tree = Files.walk(directory)) {
            return tree.filter(path -> uid(path) != uid).toList();
        }
    }

    private static int uid(Path path) {
        try {
            return LaunchMode.FileOwner.of(path).uid();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void own(Path path, int uid) throws IOException {
        Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean othersMayEnter(Path directory) throws IOException {
        for (Path each = directory.toRealPath(); each != null; each = each.getParent()) {
            if (((int) Files.getAttribute(each, "unix:mode") & 1) == 0) {
                return false;
            }
        }
        return true;
    }
}
