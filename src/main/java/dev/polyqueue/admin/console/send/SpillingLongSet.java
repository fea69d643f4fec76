package dev.polyqueue.admin.console.send;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set of any size in constant memory. It keeps its first numbers on the heap, and the rest in a temporary file, which
 * takes 16 to 32 bytes for each.
 *
 * <p>The file is a series of hash tables with linear probing. When the last is half full, one of twice its size is
 * added, so nothing is ever rehashed. A table's position, counted in slots, is its size less that of the first.
 */
public final class SpillingLongSet implements AutoCloseable {

    private static final long FIRST_TABLE_SLOTS = 1 << 16;

    /** What an unwritten slot reads as. This number itself is kept on the heap. */
    private static final long EMPTY = 0;

    /** 2^64 divided by the golden ratio, which spreads consecutive IDs evenly. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final int maxOnHeap;
    private final Path directory;
    private final Set<Long> onHeap = new HashSet<>();
    private final ByteBuffer slot = ByteBuffer.allocate(Long.BYTES);
    private @Nullable FileChannel file;
    private long lastTableSlots = FIRST_TABLE_SLOTS;
    private long inLastTable;
    private boolean closed;

    /** @param directory where to create the file, if one is needed */
    public SpillingLongSet(int maxOnHeap, Path directory) {
        this.maxOnHeap = maxOnHeap;
        this.directory = directory;
    }

    /**
     * Returns whether the number is new. A closed set adds nothing, since a client can leave in the middle of a chunk.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    public synchronized boolean add(long number) {
        if (closed || onHeap.contains(number)) {
            return false;
        }
        if (onHeap.size() < maxOnHeap || number == EMPTY) {
            return onHeap.add(number);
        }
        try {
            if (file == null) {
                file = FileChannel.open(
                        Files.createTempFile(directory, "polyqueue-ids", null), READ, WRITE, DELETE_ON_CLOSE);
            }
            return addTo(file, number);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private boolean addTo(FileChannel tables, long number) throws IOException {
        long position = 0;
        for (long slots = FIRST_TABLE_SLOTS; slots <= lastTableSlots; slots *= 2) {
            long index = Math.unsignedMultiplyHigh(number * MULTIPLIER, slots);
            long found;
            do {
                position = (slots - FIRST_TABLE_SLOTS + index++ % slots) * Long.BYTES;
                found = tables.read(slot.clear(), position) < 0 ? EMPTY : slot.getLong(0);
                if (found == number) {
                    return false;
                }
            } while (found != EMPTY);
        }
        tables.write(slot.clear().putLong(0, number), position);
        if (++inLastTable == lastTableSlots / 2) {
            lastTableSlots *= 2;
            inLastTable = 0;
        }
        return true;
    }

    /** Deletes the file. */
    @Override
    public synchronized void close() {
        closed = true;
        if (file != null) {
            try {
                file.close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
