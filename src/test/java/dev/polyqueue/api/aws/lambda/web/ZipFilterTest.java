package dev.polyqueue.api.aws.lambda.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZipFilterTest {

    private static void assertFiltered(String json, String expected) {
        for (int piece = 1; piece <= json.length(); piece++) {
            byte[] bytes = json.getBytes(UTF_8);
            ZipFilter filter = new ZipFilter();
            ByteArrayOutputStream kept = new ByteArrayOutputStream();
            for (int offset = 0; offset < bytes.length; offset += piece) {
                kept.write(bytes, offset, filter.filter(bytes, offset, Math.min(piece, bytes.length - offset)));
            }
            assertThat(kept.toString(UTF_8)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"Code":{"ZipFile":"UEs="},"Timeout":3}  | {"Code":{"ZipFile":""},"Timeout":3}
            { "ZipFile" : "a\\/b\\"c\\\\" ,"a":"é"}  | { "ZipFile" : "" ,"a":"é"}
            {"a":"\\\\","ZipFile":"ZipFile","b":"c"} | {"a":"\\\\","ZipFile":"","b":"c"}
            """)
    void theZipIsEmptiedHoweverTheBodyIsSplit(String json, String expected) {
        assertFiltered(json, expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"FunctionName\":\"ZipFile\",\"Role\":\"r\"}",
                "{\"ZipFiles\":\"a\",\"Zip\":\"b\",\"MyZipFile\":\"c\"}",
                "{\"Description\":\"\\\"ZipFile\\\":\\\"a\"}",
                "{\"ZipFile\":null,\"a\":\"b\"}",
                "{\"ZipFile\":[\"a\"]}"
            })
    void everythingElseIsKept(String json) {
        assertFiltered(json, json);
    }
}
