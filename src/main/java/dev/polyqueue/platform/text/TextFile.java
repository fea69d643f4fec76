package dev.polyqueue.platform.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Decodes the text files that users give us. */
public final class TextFile {

    private TextFile() {}

    /** Reads a file and {@linkplain #decode decodes} it. */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** Like {@link #read}, for a file of any size. Invalid bytes cause a {@code CharacterCodingException}. */
    public static Reader open(Path file) throws IOException {
        return new YamlUnicodeReader(Files.newInputStream(file));
    }

    /**
     * Decodes UTF-8, or the Unicode encoding that a byte order mark names. The mark is not part of the text.
     *
     * @throws NotUnicodeException if the bytes are not valid in that encoding
     */
    public static String decode(byte[] bytes) throws NotUnicodeException {
        StringWriter text = new StringWriter(bytes.length);
        // Despite its name, this reader knows nothing about YAML
        try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
            reader.transferTo(text);
        } catch (IOException malformed) {
            throw new NotUnicodeException(malformed);
        }
        return text.toString();
    }

    /** Its message is a sentence for the file's author. */
    public static final class NotUnicodeException extends IOException {

        /** Completes a sentence that starts with the file's name. */
        public static final String REASON = "is not valid UTF-8 or UTF-16. If it is in Windows-1252, save it as UTF-8";

        NotUnicodeException(IOException cause) {
            super("The file " + REASON, cause);
        }
    }
}
