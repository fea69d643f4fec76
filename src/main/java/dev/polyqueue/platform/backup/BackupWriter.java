package dev.polyqueue.platform.backup;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.lang3.SystemUtils;

/** Writes a backup under a temporary name, so that the file appears only when it is complete and on disk. */
public final class BackupWriter implements AutoCloseable {

    private static final int BUFFER_SIZE = 1 << 16;

    private final Path file;
    private final Path directory;
    private final PartialFile partial;
    private final ZipOutputStream zip;
    private final Progress progress;

    /** @throws BackupException if the file exists, or its directory does not */
    public BackupWriter(Path file, Progress progress) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new BackupException(file + " already exists. Choose another name, or delete it first.");
        }
        this.file = file;
        this.progress = progress;
        directory = file.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(directory)) {
            throw new BackupException("The directory " + directory + " does not exist.");
        }
        partial = PartialFile.create(directory);
        zip = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(partial.channel()), BUFFER_SIZE));
        zip.setLevel(Deflater.BEST_SPEED);
    }

    /** Returns the stream for a table's rows, which must be closed before the next one is opened. */
    public OutputStream table(String name) throws IOException {
        zip.putNextEntry(new ZipEntry(Manifest.entryOf(name)));
        OutputStream entry = new FilterOutputStream(zip) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                zip.write(bytes, offset, length);
                progress.add(length);
            }

            @Override
            public void close() throws IOException {
                zip.closeEntry();
            }
        };
        return new BufferedOutputStream(entry, BUFFER_SIZE);
    }

    /** Completes the file, and gives it its name. */
    public void finish(Manifest manifest) throws IOException {
        zip.putNextEntry(new ZipEntry(Manifest.ENTRY));
        manifest.write(zip);
        zip.finish();
        zip.flush();
        partial.channel().force(true);
        Files.move(partial.path(), file); // while it is still locked
        zip.close();
        if (!SystemUtils.IS_OS_WINDOWS) { // which cannot open a directory
            try (FileChannel names = FileChannel.open(directory)) {
                names.force(true);
            }
        }
    }

    /** Deletes an unfinished file. */
    @Override
    public void close() throws IOException {
        partial.close();
    }
}
