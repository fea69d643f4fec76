package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** The files in {@code openapi} are what Springdoc generates. {@code -Dopenapi.write=true} rewrites them. */
@Slow
class GeneratedDocumentsIT {

    private static final String HEADER =
            "# Generated from the controllers. To update: mvn test -Dtest=GeneratedDocumentsIT -Dopenapi.write=true\n";

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
            .enable(YAMLWriteFeature.MINIMIZE_QUOTES, YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .build();

    static Stream<ApiDocument> generated() {
        return Arrays.stream(ApiDocument.values())
                .filter(document -> Document.supplement(document).exists());
    }

    @ParameterizedTest
    @MethodSource("generated")
    void theCheckedInDocumentIsUpToDate(ApiDocument document) throws IOException {
        JsonNode generated = generate(document);
        Path file = Path.of("." + document.path());

        if (Boolean.getBoolean("openapi.write")) {
            Files.writeString(file, HEADER + YAML.writeValueAsString(generated));
        }

        assertThat(YAML.readTree(file).toPrettyString())
                .as("%s, which -Dopenapi.write=true updates", file)
                .isEqualTo(generated.toPrettyString());
    }

    @ParameterizedTest
    @MethodSource("generated")
    void everyOperationHasASummaryAndNoJavadocTagIsLeft(ApiDocument document) throws IOException {
        JsonNode generated = generate(document);

        assertThat(generated.findParents("operationId"))
                .isNotEmpty()
                .filteredOn(operation -> !operation.has("summary"))
                .extracting(operation -> operation.get("operationId"))
                .isEmpty();
        assertThat(generated.findValuesAsString("description")).noneMatch(text -> text.contains("{@"));
    }

    private static JsonNode generate(ApiDocument document) throws IOException {
        URI url = URI.create(TestServer.shared().url() + "/v3/api-docs/" + document.id());
        try (InputStream in = url.toURL().openStream()) {
            JsonNode generated = JsonMapper.shared().readTree(in);
            ((ObjectNode) generated.at("/servers/0")).put("url", ".."); // the file is served from /openapi
            ObjectNode schemas = (ObjectNode) generated.at("/components/schemas");
            Map<String, JsonNode> byName = new TreeMap<>();
            schemas.forEachEntry(byName::put);
            schemas.removeAll().setAll(byName);
            return generated;
        }
    }
}
