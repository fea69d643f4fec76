package dev.polyqueue.platform.backup;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads a backup. Opening it checks the whole file, so that PostgreSQL never sees damaged rows. */
public final class BackupReader implements AutoCloseable {

    private static final int MAX_MANIFEST_BYTES = 1 << 20;

    private final ZipFile zip;
    private final Manifest manifest;
    private final Progress progress;

    private BackupReader(ZipFile zip, Progress progress) throws IOException {
        this.zip = zip;
        this.progress = progress;
        if (verify(Manifest.ENTRY) > MAX_MANIFEST_BYTES) {
            throw new ZipException("its manifest is too large");
        }
        try (InputStream in = zip.getInputStream(zip.getEntry(Manifest.ENTRY))) {
            manifest = Manifest.read(in);
        }
        for (String table : manifest.tables().keySet()) {
            verify(Manifest.entryOf(table));
        }
    }

    /** @throws BackupException if the file is missing, truncated or damaged, or is not a backup */
    public static BackupReader open(Path file, Progress progress) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new BackupException("There is no file " + file.toAbsolutePath() + ".");
        }
        try {
            ZipFile zip = new ZipFile(file.toFile());
            try {
                return new BackupReader(zip, progress);
            } catch (IOException | RuntimeException e) {
                zip.close();
                throw e;
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw new BackupException(
                    file + " is truncated or damaged, or was not written by the backup command (" + e.getMessage()
                            + ").",
                    e);
        }
    }

    /** Compares an entry's checksum, which {@link ZipFile} does not, and returns its size. */
    private long verify(String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new ZipException(name + " is missing");
        }
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException(name + " has the wrong checksum");
            }
            return size;
        }
    }

    public Manifest manifest() {
        return manifest;
    }

    /** Opens the rows of a table that the manifest lists. */
    public InputStream table(String name) throws IOException {
        return new FilterInputStream(zip.getInputStream(zip.getEntry(Manifest.entryOf(name)))) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = super.read(bytes, offset, length);
                progress.add(Math.max(read, 0));
                return read;
            }
        };
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
