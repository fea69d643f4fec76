package dev.polyqueue.admin.console.send;

import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import java.io.CharArrayReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Finds the messages in a file, or in a part that may end anywhere. They follow each other, or are in arrays, or in
 * the responses of SQS. It builds no tree.
 */
final class ImportReader implements AutoCloseable {

    private static final String MESSAGES = "Messages";

    /** What boto3 adds to a response. */
    private static final String METADATA = "ResponseMetadata";

    private final ImportPosition start;
    private final ByteBuffer bytes;
    private final CharBuffer text;
    private final JsonParser parser;
    private final StringBuilder nesting = new StringBuilder();
    private ImportPosition position;

    /** Where the position is in the text; 0 while it is the start. */
    private int offset;

    private boolean isAtEnd;

    /** @param hasMore whether the file goes on after these bytes */
    ImportReader(byte[] part, ImportPosition start, boolean hasMore) {
        this.start = start;
        this.position = start;
        this.bytes = ByteBuffer.wrap(part);
        // Puts the parser into the state that it had after the previous part's last value
        String opening = start.nesting()
                        .replace(String.valueOf(ImportPosition.ARRAY), "[")
                        .replace(String.valueOf(ImportPosition.OBJECT), "{\"" + MESSAGES + "\":")
                + "null ";
        text = CharBuffer.allocate(opening.length() + part.length).put(opening);
        if (start.charset().newDecoder().decode(bytes, text, !hasMore).isError()) {
            throw new InvalidRequestException("The file " + NotUnicodeException.REASON);
        }
        text.flip();
        if (text.length() > opening.length() && text.get(opening.length()) == '\uFEFF') {
            text.put(opening.length(), ' ');
        }
        parser = JsonBody.scan(reader(text, hasMore));
    }

    /** The parser must not take the end of a part for that of the file, or it would find an error there. */
    private static Reader reader(CharBuffer text, boolean hasMore) {
        return new CharArrayReader(text.array(), 0, text.length()) {
            @Override
            public int read(char[] into, int from, int length) throws IOException {
                int count = super.read(into, from, length);
                if (count < 0 && hasMore) {
                    throw new EOFException();
                }
                return count;
            }
        };
    }

    /**
     * Returns null if no further message is whole.
     *
     * @throws InvalidRequestException if the file has something else than messages
     */
    @Nullable
    FileEntry next() {
        TokenStreamLocation begin = null;
        try {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                switch (token) {
                    case START_OBJECT -> {
                        begin = parser.currentTokenLocation();
                        String name = parser.nextName();
                        if (!MESSAGES.equals(name) && !METADATA.equals(name)) {
                            return message(begin, name);
                        }
                        begin = null;
                        nesting.append(ImportPosition.OBJECT);
                        enterMember(name);
                    }
                    case PROPERTY_NAME -> enterMember(parser.currentName());
                    case START_ARRAY -> nesting.append(ImportPosition.ARRAY);
                    case END_ARRAY, END_OBJECT -> {
                        nesting.setLength(nesting.length() - 1);
                        advance(0);
                    }
                    case VALUE_NULL -> {} // what "--query Messages" prints for an empty queue
                    default -> throw notMessages(parser.currentTokenLocation(), "A message must be a JSON object");
                }
            }
            isAtEnd = true;
            return null;
        } catch (JacksonIOException _) {
            return null;
        } catch (JacksonException invalid) {
            TokenStreamLocation found = parser.currentLocation();
            TokenStreamLocation blamed = begin == null ? found : begin;
            String elsewhere = line(blamed) == line(found) ? "" : " at line " + line(found);
            throw notMessages(blamed, "Invalid JSON" + elsewhere + ": " + JsonBody.syntaxError(invalid));
        }
    }

    private FileEntry message(TokenStreamLocation begin, @Nullable String firstName) {
        for (String name = firstName; name != null; name = parser.nextName()) {
            parser.nextToken();
            parser.skipChildren();
        }
        advance(1);
        String json =
                text.subSequence(Math.toIntExact(begin.getCharOffset()), offset).toString();
        return new FileEntry(new FilePlace(line(begin), position.messages()), json);
    }

    private void enterMember(String name) {
        if (name.equals(METADATA)) {
            parser.nextToken();
            parser.skipChildren();
        } else if (!name.equals(MESSAGES)) {
            throw notMessages(parser.currentLocation(), "Unknown field " + name + " beside " + MESSAGES);
        }
    }

    private void advance(int messages) {
        TokenStreamLocation end = parser.currentLocation();
        offset = Math.toIntExact(end.getCharOffset());
        position = new ImportPosition(start.charset(), line(end), position.messages() + messages, nesting.toString());
    }

    private long line(TokenStreamLocation location) {
        return start.line() + location.getLineNr() - 1;
    }

    private InvalidRequestException notMessages(TokenStreamLocation location, String reason) {
        return new FilePlace(line(location), position.messages() + 1).notAMessage(reason);
    }

    /** The place after the last message, array or response that was read. */
    ImportPosition position() {
        return position;
    }

    /** How many of the part's bytes precede the {@link #position}. */
    int bytesRead() {
        return offset == 0
                ? 0
                : bytes.position()
                        - start.charset()
                                .encode(text.subSequence(offset, text.length()))
                                .remaining();
    }

    /** Whether the whole file has been read. */
    boolean isAtEnd() {
        return isAtEnd;
    }

    @Override
    public void close() {
        parser.close();
    }

    /** A JSON object that should be a message. */
    record FileEntry(FilePlace place, String json) {}
}
