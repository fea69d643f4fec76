package dev.polyqueue.command;

import dev.polyqueue.platform.text.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A file to import, which is read twice: to count its messages, and to send them in parts. */
record ImportFile(Path path, long firstLine) {

    /** The server stores this many lines in one transaction, so it never stops within a part. */
    private static final int MAX_LINES = 500;

    /** A part ends with the line that exceeds this. */
    private static final int MAX_BYTES = 1 << 20;

    /** Consecutive lines, of which at least one is not blank. */
    record Part(long firstLine, long lastLine, byte[] bytes) {}

    /** Counts the lines that are not blank. An unreadable file thus shows before anything is sent. */
    long count(ProgressLine progress) {
        if (!Files.isRegularFile(path)) {
            throw new CommandException(
                    Files.exists(path)
                            ? path + " must be a regular file, because its messages are counted first"
                            : "There is no file " + path);
        }
        try (Reader reader = TextFile.open(path)) {
            LineReader lines = new LineReader(reader);
            long messages = 0;
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (lines.number() >= firstLine && !line.isBlank()) {
                    progress.show("Counting: " + ++messages);
                }
            }
            return messages;
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    void forEachPart(Consumer<Part> sender) {
        try (Reader reader = TextFile.open(path)) {
            LineReader lines = new LineReader(reader);
            ByteArrayOutputStream part = new ByteArrayOutputStream();
            long first = 0;
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (part.size() == 0) {
                    if (lines.number() < firstLine || line.isBlank()) {
                        continue;
                    }
                    first = lines.number();
                }
                part.writeBytes(line.getBytes(StandardCharsets.UTF_8));
                part.write('\n');
                if (part.size() > MAX_BYTES || lines.number() - first + 1 == MAX_LINES) {
                    sender.accept(new Part(first, lines.number(), part.toByteArray()));
                    part.reset();
                }
            }
            if (part.size() > 0) {
                sender.accept(new Part(first, lines.number(), part.toByteArray()));
            }
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    private CommandException unreadable(IOException failure) {
        return new CommandException(
                failure instanceof CharacterCodingException
                        ? path + " " + TextFile.NotUnicodeException.REASON
                        : "Cannot read " + path + ": " + failure,
                failure);
    }
}
