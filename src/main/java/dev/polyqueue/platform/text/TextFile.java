package dev.polyqueue.platform.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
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

    /** The encoding that {@link #decode} would use for a file that starts with these bytes. */
    public static Charset charsetOf(byte[] start) {
        try (YamlUnicodeReader reader = new YamlUnicodeReader(new ByteArrayInputStream(start))) {
            reader.read(new char[0], 0, 0); // reads only the byte order mark
            return reader.getEncoding();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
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
