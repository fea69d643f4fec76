package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import dev.polyqueue.security.AdminRoutes;
import dev.polyqueue.testing.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.mock.web.MockHttpServletRequest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The documents are valid OpenAPI, and their schemas and examples are valid. */
class DocumentsTest {

    private static final Pattern BEHIND_QUESTION_MARK = Pattern.compile("\\?([^}]+)");

    /** Finds the lists by their operation IDs. */
    private static final Pattern LIST = Pattern.compile("(?i)list|find|search|peek|export");

    /** The optional values that a list may come with, as patterns for {@code operation name=value}. */
    private static final List<String> HIDES_NOTHING = List.of(
            ".+ (limit|PageSize|MaxItems|MaxResults|x-mns-ret-number|numOfMessages)=\\d+",
            ".+ (sortBy|sortOrder)=.+",
            ".+ lifecycleState=ACTIVE",
            ".+ (x-mns-with-meta|ShowInvisible|ShowDelayed)=true", // these show more
            ".+ after=0", // from the beginning
            "(findEvents|findRequests|listFaults|listWarnings) account=default", // the same as leaving it out
            "listSubscriptionEvents api=MNS"); // part of the topic's identity

    private static Function<String, Map<String, Object>> parser;

    @BeforeAll
    static void loadParser() throws IOException, ReflectiveOperationException {
        parser = SwaggerParser.load();
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void openApiDocumentsAreValid(ApiDocument name) throws IOException {
        try (InputStream in = getClass().getResourceAsStream(name.path())) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);

            assertThat(parser.apply(text))
                    .containsEntry("messages", List.of())
                    .containsEntry("version", "3.1.0")
                    .containsEntry(
                            "paths",
                            List.copyOf(Document.of(name).root().get("paths").propertyNames()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void allSchemasAreValidJsonSchemas(ApiDocument name) {
        Schema rules = SchemaRegistry.withDefaultDialect(Dialects.getDraft202012())
                .getSchema(SchemaLocation.of("https://json-schema.org/draft/2020-12/schema"));
        Document document = Document.of(name);

        document.root()
                .get("components")
                .get("schemas")
                .properties()
                .forEach(schema -> assertThat(rules.validate(schema.getValue()))
                        .as(schema.getKey())
                        .isEmpty());
        for (Operation operation : document.operations()) {
            if (operation.hasBody()) {
                assertThat(rules.validate(operation.bodySchema()))
                        .as(operation.id())
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void allExamplesMatchTheirSchemas(ApiDocument name) {
        Document document = Document.of(name);
        for (Operation operation : document.operations()) {
            for (Operation.Example example : operation.examples()) {
                if (example.body() != null && !example.refused()) {
                    JsonNode value = document.value(operation.bodyType(), operation.bodySchema(), example.body());
                    assertThat(document.problems(operation.bodySchema(), value))
                            .as("%s, example %s", operation.id(), example.name())
                            .isEmpty();
                }
            }
            for (Map.Entry<Integer, JsonNode> response : operation.responses().entrySet()) {
                checkExample(document, operation, response.getValue().path("content"));
            }
        }
    }

    /** Otherwise a route that is switched off names the console's setting, or none. */
    @Test
    void everyTestToolCountsAsOne() {
        assertThat(Document.of(ApiDocument.TEST_TOOLS).root().get("paths").propertyNames())
                .allMatch(path ->
                        AdminRoutes.TEST_TOOLS.matches(new MockHttpServletRequest("GET", path.replaceAll("[{}]", ""))));
    }

    @ParameterizedTest
    @EnumSource
    void operationIdsAreUnique(ApiDocument name) {
        List<String> ids =
                Document.of(name).operations().stream().map(Operation::id).toList();

        assertThat(ids).isNotEmpty().doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource
    void operationsWithABodyHaveAcceptedAndRefusedExamples(ApiDocument name) {
        for (Operation operation : Document.of(name).operations()) {
            if (operation.hasBody()) {
                assertThat(operation.examples()).as(operation.id()).anyMatch(Operation.Example::refused);
                assertThat(operation.examples()).as(operation.id()).anyMatch(example -> !example.refused());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"CONSOLE", "TEST_TOOLS", "SERVER"})
    void cloudApisLinkToTheirVendors(ApiDocument name) {
        assertThat(Document.of(name).root().at("/externalDocs/url").asString(""))
                .matches(
                        "https://(docs.aws.amazon.com/|docs.oracle.com/|\\w+.alibabacloud.com/|github.com/alibabacloud).+");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SNS", "LAMBDA"})
    void awsOperationsLinkToTheirOwnReferencePages(ApiDocument name) {
        for (Operation operation : Document.of(name).operations()) {
            // Downloading the certificate is not an API action, so the developer guide describes it
            String page = operation.id().equals("GetSigningCertificate")
                    ? "sns-verify-signature-of-message"
                    : "API_" + operation.id();
            assertThat(operation.node().at("/externalDocs/url").asString(""))
                    .as(operation.id())
                    .startsWith("https://docs.aws.amazon.com/")
                    .endsWith("/" + page + ".html");
        }
    }

    /** Ensures that clients need not interpret queries in paths, which OpenAPI does not define. */
    @ParameterizedTest
    @EnumSource
    void queriesInPathsAreAlsoDescribedAsParameters(ApiDocument name) {
        for (Operation operation : Document.of(name).operations()) {
            List<String> parameters = List.of(operation.query().split("&"));
            Matcher told = BEHIND_QUESTION_MARK.matcher(operation.path());
            for (String part : told.find() ? told.group(1).split("&") : new String[0]) {
                assertThat(parameters)
                        .as("%s, %s", operation.id(), part)
                        .anyMatch(parameter -> parameter.equals(part) || parameter.startsWith(part + "="));
            }
        }
    }

    /** Swagger UI fills in every example, so an example for an optional filter would hide the user's own data. */
    @ParameterizedTest
    @EnumSource
    void aListsNameFilterStartsEmpty(ApiDocument name) {
        List<String> filledIn = Document.of(name).operations().stream()
                .filter(operation -> LIST.matcher(operation.id()).find())
                .flatMap(list -> optionalValues(list).map(value -> list.id() + " " + value))
                .toList();

        assertThat(filledIn)
                .filteredOn(value -> HIDES_NOTHING.stream().noneMatch(value::matches))
                .isEmpty();
    }

    /** The optional parameters and body members that Swagger UI fills in, each as {@code name=value}. */
    private static Stream<String> optionalValues(Operation operation) {
        List<String> values = new ArrayList<>();
        for (JsonNode parameter : operation.allParameters()) {
            JsonNode schema = operation.document().resolve(parameter.get("schema"));
            if (!parameter.path("required").asBoolean(false)) {
                Stream.concat(
                                Stream.of(parameter.path("example"), schema.path("example")),
                                parameter.path("examples").valueStream().map(example -> example.path("value")))
                        .filter(example -> !example.isMissingNode())
                        .forEach(example -> values.add(parameter.get("name").stringValue() + "=" + example));
            }
        }
        Operation.Example preselected = operation.examples().get(0);
        if (preselected.body() != null) {
            JsonNode schema = operation.document().resolve(operation.bodySchema());
            ObjectNode body = (ObjectNode) operation.document().value(operation.bodyType(), schema, preselected.body());
            schema.path("required").forEach(member -> body.remove(member.stringValue()));
            body.forEachEntry((member, value) -> values.add(member + "=" + value));
        }
        return values.stream().map(value -> value.replace("\"", ""));
    }

    @Test
    void getMessagesSaysHowToSeeAFilterAtWork() {
        Operation get = Document.of(ApiDocument.OCI_QUEUE).operation("GetMessages");

        assertThat(get.node().get("description").stringValue()).contains("filter", "`consumerGroupId`", "delete");
    }

    private static void checkExample(Document document, Operation operation, JsonNode content) {
        content.properties().forEach(entry -> {
            JsonNode media = entry.getValue();
            if (media.has("example")) {
                JsonNode value = document.value(entry.getKey(), media.get("schema"), media.get("example"));
                assertThat(document.problems(media.get("schema"), value))
                        .as("answer of %s", operation.id())
                        .isEmpty();
            }
        });
    }
}
