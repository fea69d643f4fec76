package dev.polyqueue.admin.console.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.admin.console.send.ImportReader.FileEntry;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a file is cut into parts makes no difference. */
class ImportReaderTest {

    private static final String FIRST = "{\"body\": \"Zoë 🙂 \\\" }]\", \"delay\": -1.5e3, \"a\": [{}, true]}";
    private static final String SECOND = "{\r\n  \"body\": \"Messages\"\r\n}";
    private static final String FILE = FIRST + "\r\n[" + SECOND + ", [], {}]\nnull\n"
            + "{\"Messages\": [{\"Body\": \"1\"},\n{\"Body\": \"2\"}], \"ResponseMetadata\": {\"a\": 1}}"
            + "{\"ResponseMetadata\": {}}[{\"Messages\": [{\"Body\": \"3\"}]}, {\"Messages\": []}] ";

    /** Reads as a client does, with parts of this length, or longer ones if that holds no message. */
    private static List<FileEntry> read(byte[] file, int length) {
        List<FileEntry> entries = new ArrayList<>();
        String from = ImportPosition.START;
        for (int offset = 0, end = length; ; ) {
            byte[] part = Arrays.copyOfRange(file, offset, Math.min(file.length, end));
            try (ImportReader reader = new ImportReader(part, ImportPosition.parse(from, part), end <= file.length)) {
                for (FileEntry entry = reader.next(); entry != null; entry = reader.next()) {
                    entries.add(entry);
                }
                if (reader.isAtEnd()) {
                    return entries;
                }
                offset += reader.bytesRead();
                end = (reader.bytesRead() == 0 ? end : offset) + length;
                from = reader.bytesRead() == 0 ? from : reader.position().format();
            }
        }
    }

    private static FileEntry entry(int line, int number, String json) {
        return new FileEntry(new FilePlace(line, number), json);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void partsOfEveryLengthGiveTheSameMessages(String encoding) {
        byte[] file = ("\uFEFF" + FILE).getBytes(Charset.forName(encoding));
        int longestMark = 4;

        for (int length = longestMark; length <= file.length + 1; length++) {
            assertThat(read(file, length))
                    .as("parts of %d bytes", length)
                    .containsExactly(
                            entry(1, 1, FIRST),
                            entry(2, 2, SECOND),
                            entry(4, 3, "{}"),
                            entry(6, 4, "{\"Body\": \"1\"}"),
                            entry(7, 5, "{\"Body\": \"2\"}"),
                            entry(7, 6, "{\"Body\": \"3\"}"));
        }
    }

    @Test
    void placesStayRightAcrossTheParsersBuffers() {
        Random random = new Random(1);
        List<FileEntry> entries = IntStream.rangeClosed(1, 5_000)
                .mapToObj(i ->
                        entry(i, i, "{\"body\":\"" + "é".repeat(random.nextInt(i % 500 == 0 ? 9_000 : 9)) + "\"}"))
                .toList();
        String file = entries.stream().map(FileEntry::json).collect(Collectors.joining(",\r\n", "[", "]"));

        for (int length : List.of(4_001, 65_536, 1 << 20)) {
            assertThat(read(file.getBytes(StandardCharsets.UTF_8), length)).isEqualTo(entries);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}~{"body": "a"~{}       | Line 2: Invalid JSON at line 3: Unexpected character
            [{},~{}                  | Line 2 (message 3): Invalid JSON: Unexpected end-of-input
            {}~{"body": "cut         | Line 2: Invalid JSON: Unexpected end-of-input
            [{}~{}]                  | Line 2: Invalid JSON: Unexpected character
            {}~hello~world           | Line 2: Invalid JSON: Unrecognized token 'hello'
            {}~"hello"               | Line 2: A message must be a JSON object
            {"Messages": [], "a": 1} | Line 1: Unknown field a beside Messages
            """)
    void anErrorIsTheSameInPartsOfEveryLength(String text, String error) {
        byte[] file = text.replace('~', '\n').getBytes(StandardCharsets.UTF_8);

        IntStream.rangeClosed(1, file.length + 1)
                .forEach(length -> assertThatThrownBy(() -> read(file, length))
                        .isInstanceOf(InvalidRequestException.class)
                        .hasMessageStartingWith(error));
    }
}
