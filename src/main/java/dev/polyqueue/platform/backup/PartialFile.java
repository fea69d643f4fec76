package dev.polyqueue.platform.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hidden file of an unfinished backup. Its writer locks it, so one without a lock was left by a killed backup. */
record PartialFile(Path path, FileChannel channel) implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PartialFile.class);

    private static final String PREFIX = ".polyqueue-";
    private static final String SUFFIX = ".partial";

    /** Creates a file that only its owner can read, after it has deleted those of killed backups. */
    static PartialFile create(Path directory) throws IOException {
        deleteAbandoned(directory);
        Path path = Files.createTempFile(directory, PREFIX, SUFFIX);
        path.toFile().deleteOnExit(); // for Ctrl-C
        restrictToOwner(path);
        FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE);
        try {
            channel.lock();
        } catch (IOException noLocks) {
            log.debug("Cannot lock {}", path, noLocks); // then no other backup can lock and delete it either
        }
        PartialFile file = new PartialFile(path, channel);
        try {
            channel.write(ByteBuffer.allocate(1), 0); // records that it is locked. The backup overwrites this byte
            return file;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private static void deleteAbandoned(Path directory) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "[0-9]*" + SUFFIX)) {
            for (Path file : files) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    deleteUnlessLocked(file);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            log.debug("Cannot list {}", directory, e); // a backup needs only the right to write there
        }
    }

    private static void deleteUnlessLocked(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            // An empty file may be one that its writer is just about to lock
            if (channel.size() > 0 && channel.tryLock() != null) {
                Files.delete(file);
                log.info("Deleted {}, which an interrupted backup had left", file);
            }
        } catch (IOException | OverlappingFileLockException _) {
            log.warn("{} is another backup's unfinished file. Delete it unless that is still running", file);
        }
    }

    /** For Windows. Elsewhere, a temporary file has the mode 0600 from the start. */
    private static void restrictToOwner(Path file) throws IOException {
        AclFileAttributeView acl = Files.getFileAttributeView(file, AclFileAttributeView.class);
        if (acl != null) {
            acl.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(acl.getOwner())
                    .setPermissions(AclEntryPermission.values())
                    .build()));
        }
    }

    /** Deletes the file, unless it has been renamed. */
    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(path);
    }
}
