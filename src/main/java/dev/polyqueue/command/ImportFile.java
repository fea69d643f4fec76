package dev.polyqueue.command;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file or pipe to import. It is read once, as bytes, because only the server knows its formats. */
final class ImportFile implements AutoCloseable {

    private static final Path STANDARD_INPUT = Path.of("-");

    private final Path path;
    private final InputStream in;

    ImportFile(Path path) {
        this.path = path;
        boolean isStandardInput = path.equals(STANDARD_INPUT);
        if (!isStandardInput && !Files.exists(path)) {
            throw new CommandException("There is no file " + path);
        }
        try {
            in = new BufferedInputStream(isStandardInput ? System.in : new FileInputStream(path.toFile()));
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    /** Returns the next bytes without consuming them. They are fewer only at the end. */
    byte[] peek(int length) {
        try {
            in.mark(length);
            byte[] bytes = in.readNBytes(length);
            in.reset();
            return bytes;
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    void skip(int length) {
        try {
            in.skipNBytes(length);
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    private CommandException unreadable(IOException failure) {
        return new CommandException("Cannot read " + path + ": " + failure.getMessage(), failure);
    }
}
