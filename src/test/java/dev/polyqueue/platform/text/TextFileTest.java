package dev.polyqueue.platform.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {

    private static final String TEXT = "Zoë paid 5 €\r\n" + "😀x".repeat(10_000);

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkNamesTheEncodingAndIsDropped(String encoding) throws IOException {
        assertThat(TextFile.decode(("\uFEFF" + TEXT).getBytes(encoding))).isEqualTo(TEXT);
    }

    @Test
    void aFileWithoutAMarkIsUtf8() throws IOException {
        for (String text : new String[] {"", "a", "é", TEXT}) {
            assertThat(TextFile.decode(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Zoë paid", "café"})
    void anotherEncodingIsRefused(String text) {
        assertThatThrownBy(() -> TextFile.decode(text.getBytes(Charset.forName("windows-1252"))))
                .hasMessageContaining("save it as UTF-8");
    }
}
