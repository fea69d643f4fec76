package dev.polyqueue.platform.postgres;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.zip.CRC32C;

/**
 * Regenerates the two values that {@code initdb} makes unique: the system identifier, by which replicas and backup
 * tools tell clusters apart, and the mock authentication nonce. PostgreSQL has no tool for that, so the files are
 * patched. The offsets come from {@code ControlFileData} in pg_control.h and {@code XLogLongPageHeaderData} in
 * xlog_internal.h. PostgreSQL checks the result at startup.
 */
final class ClusterIdentity {

    private static final int KNOWN_VERSION = 1800;
    private static final int VERSION_OFFSET = 8;
    private static final int NONCE_OFFSET = 257;
    private static final int NONCE_LENGTH = 32;
    private static final int CRC_OFFSET = 292;
    private static final int WAL_IDENTIFIER_OFFSET = 24;

    private ClusterIdentity() {}

    /**
     * Writes new random values into a stopped cluster.
     *
     * @throws IOException if a file cannot be accessed, or the control file is damaged or has an unknown layout
     */
    static void renew(Path data) throws IOException {
        Path file = data.resolve("global/pg_control");
        ByteBuffer control = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.nativeOrder());
        if (control.limit() < CRC_OFFSET + Integer.BYTES
                || control.getInt(VERSION_OFFSET) != KNOWN_VERSION
                || control.getInt(CRC_OFFSET) != crc(control)) {
            throw new IOException("unknown layout of " + file);
        }
        SecureRandom random = new SecureRandom();
        byte[] nonce = new byte[NONCE_LENGTH];
        random.nextBytes(nonce);
        control.putLong(0, random.nextLong(1, Long.MAX_VALUE)).put(NONCE_OFFSET, nonce);
        Files.write(file, control.putInt(CRC_OFFSET, crc(control)).array());
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(data.resolve("pg_wal"), Files::isRegularFile)) {
            for (Path segment : segments) {
                try (RandomAccessFile wal = new RandomAccessFile(segment.toFile(), "rw")) {
                    wal.seek(WAL_IDENTIFIER_OFFSET);
                    wal.write(control.array(), 0, Long.BYTES);
                }
            }
        }
    }

    private static int crc(ByteBuffer control) {
        CRC32C crc = new CRC32C();
        crc.update(control.array(), 0, CRC_OFFSET);
        return (int) crc.getValue();
    }
}
