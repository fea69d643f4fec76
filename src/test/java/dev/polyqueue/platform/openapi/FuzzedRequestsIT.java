package dev.polyqueue.platform.openapi;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends hostile requests like those of {@link RequestFuzzer}. */
@UsesExclusiveServer
class FuzzedRequestsIT {

    private static final Pattern JSON_TEXT = Pattern.compile("\"[^\"\\\\]*\"");

    private static final Pattern QUERY_VALUE = Pattern.compile("=[^&\\s]*");
    private static final Pattern QUOTE_IN_QUERY = Pattern.compile("%22");

    private final FuzzClient client = new FuzzClient(SharedServer.EXCLUSIVE.get());

    @BeforeEach
    void createQueues() {
        client.createQueues();
    }

    @Test
    void requestsThatOnceExposedABugAreAnswered() throws IOException {
        for (Path input : inputs()) {
            client.send(Files.readString(input, StandardCharsets.ISO_8859_1));
        }
    }

    private static List<Path> inputs() throws IOException {
        try (Stream<Path> inputs = Files.list(Path.of("src/test/resources/fuzz"))) {
            return inputs.toList();
        }
    }

    /** Some values are JSON, in which the character is escaped. */
    @Test
    @Extended
    void anySnsParameterMayContainANullCharacter() {
        for (String example : FuzzClient.examples(ApiDocument.SNS)) {
            QUERY_VALUE.matcher(example).results().forEach(value -> sendWith(example, value.end(), "%00"));
            QUOTE_IN_QUERY.matcher(example).results().forEach(quote -> sendWith(example, quote.start(), "%5Cu0000"));
        }
    }

    private void sendWith(String example, int position, String inserted) {
        client.send(example.substring(0, position) + inserted + example.substring(position));
    }

    /** PostgreSQL accepts no text that contains one. */
    @Test
    @Extended
    void anyTextMayContainANullCharacter() {
        for (String example : FuzzClient.examples(ApiDocument.values())) {
            Matcher text = JSON_TEXT.matcher(example);
            while (text.find()) {
                client.send(example.substring(0, text.end() - 1) + "\\u0000" + example.substring(text.end() - 1));
            }
        }
    }
}
