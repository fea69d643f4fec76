package dev.polyqueue.api.mns.xml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.mns.error.ErrorCode;
import dev.polyqueue.api.mns.error.MnsException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs in isolation, because all tests in the process write to the same standard error. */
@Isolated
class XmlReaderTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "utf-8", "UTF-16", "UTF-16LE", "ISO-8859-1", "GBK"})
    void xmlIsReadInItsDeclaredEncoding(String encoding) {
        String text = encoding.equals("GBK") ? "\u7ea2" : "\u00e4";
        String document = "<?xml version='1.0' encoding='" + encoding + "'?><a><b>" + text + "</b></a>";
        assertThat(XmlReader.read(document.getBytes(Charset.forName(encoding)))
                        .children()
                        .get(0)
                        .text())
                .isEqualTo(text);
    }

    @Test
    void xmlMayStartWithAByteOrderMark() {
        assertThat(XmlReader.read("\uFEFF<a><b>\u00e4</b></a>".getBytes(StandardCharsets.UTF_8))
                        .children()
                        .get(0)
                        .text())
                .isEqualTo("\u00e4");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a>\u00e4</a>",
                "\u00ff\u00fe\u00fd",
                "\u00c3<a/>",
                "<?xml version='1.0' encoding='UTF-8'?><a>\u00e4</a>",
                "<?xml version='1.0' encoding='US-ASCII'?><a>\u00e4</a>",
                "<?xml version='1.0' encoding='GBK'?><a>\u00ff\u00ff</a>",
                "<?xml version='1.0' encoding='nope'?><a/>"
            })
    void wronglyEncodedXmlIsRefusedWithoutPrintingAnything(String bytes) {
        PrintStream before = System.err;
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
        try {
            assertThatThrownBy(() -> XmlReader.read(bytes.getBytes(StandardCharsets.ISO_8859_1)))
                    .isInstanceOf(MnsException.class)
                    .hasFieldOrPropertyWithValue("errorCode", ErrorCode.MALFORMED_XML);
        } finally {
            System.setErr(before);
        }
        assertThat(written.toString(StandardCharsets.UTF_8)).isEmpty();
    }
}
