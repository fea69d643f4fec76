package dev.polyqueue.command;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Keeps an import's parts until all are checked, so that exactly those bytes are sent, even from a pipe or a file that
 * changes. Only this user can read the temporary file, and the system removes it however the process ends.
 */
final class CheckedParts implements AutoCloseable {

    /**
     * @param path of the request that sends it
     * @param first the number of its first message in the file
     */
    record Part(String path, long first, long last, byte[] bytes) {}

    private final FileChannel file;
    private final DataOutputStream out;
    private long size;

    CheckedParts(Path directory) throws IOException {
        file = FileChannel.open(
                Files.createTempFile(directory, "polyqueue-import", null), READ, WRITE, DELETE_ON_CLOSE);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    }

    void add(Part part) throws IOException {
        out.writeUTF(part.path());
        out.writeLong(part.first());
        out.writeLong(part.last());
        out.writeInt(part.bytes().length);
        out.write(part.bytes());
        out.flush();
        size++;
    }

    void forEach(Consumer<Part> sender) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0))));
        for (long i = 0; i < size; i++) {
            sender.accept(new Part(in.readUTF(), in.readLong(), in.readLong(), in.readNBytes(in.readInt())));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
