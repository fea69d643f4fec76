package dev.polyqueue.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends the documents' examples in the order in which Swagger UI shows them, and checks the responses against the
 * documents. Each test starts with empty default accounts, which are the ones that the examples name.
 */
class ExamplesIT {

    private static final List<String> JSON_NONSENSE =
            List.of("{", "[]", "{\"QueueUrl\":7,\"QueueName\":7,\"SourceArn\":7,\"TaskHandle\":7}");
    private static final List<String> XML_NONSENSE =
            List.of("<Queue", "{}", "<Nothing/>", "<!DOCTYPE Queue [<!ENTITY a 'b'>]><Queue>&a;</Queue>");

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = SharedServer.EXCLUSIVE.get(); // other tests may use the same queue names
    }

    @ParameterizedTest
    @EnumSource
    @UsesExclusiveServer
    @Slow
    void everyExampleIsAnsweredAsDocumented(ApiDocument name) {
        Document document = Document.of(name);
        Caller caller = new Caller(server.url());
        Story story = Story.of(name, caller);
        Set<String> succeeded = new TreeSet<>();

        for (Operation operation : document.operations()) {
            story.prepare(operation);
            sendInvalidBodies(caller, operation);
            for (Operation.Example example : operation.examples()) {
                sendUnfilled(caller, story, operation, example);
                Answer answer = caller.send(operation, example, story::fill);
                answer.check(operation);
                assertThat(answer.status())
                        .as("%s %s: %s", operation.id(), example, answer)
                        .matches(example::expects, "is the status expected");
                if (!example.refused()) {
                    succeeded.add(operation.id());
                    story.learnFrom(operation, example, answer);
                }
            }
            if (operation.hasBody()) {
                caller.send(operation, emptyDocument(operation), UnaryOperator.identity())
                        .check(operation);
            }
        }

        assertThat(succeeded).hasSameSizeAs(document.operations());
    }

    /** What a user does who only presses "Execute": Swagger UI preselects the first example. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"CONSOLE", "TEST_TOOLS", "SERVER"})
    @UsesExclusiveServer
    void theFirstExamplesWorkFromTopToBottom(ApiDocument name) {
        Caller caller = new Caller(server.url());
        Story story = Story.of(name, caller);
        for (Operation operation : Document.of(name).operations()) {
            story.prepare(operation);
            for (Operation.Example example : operation.examples()) {
                // the SQS document asks for its dead-letter examples too
                if (example.equals(operation.examples().get(0))
                        || example.name().startsWith("dead-letter")) {
                    Answer answer = caller.send(operation, example, story::fill);

                    assertThat(answer.status())
                            .as("%s: %s", operation.id(), answer)
                            .isBetween(200, 299);
                    story.learnFrom(operation, example, answer);
                }
            }
        }

        assertThat(Document.of(name).placeholders().propertyNames())
                .as("placeholders without a value")
                .noneMatch(placeholder -> story.fill(placeholder).equals(placeholder));
    }

    /** What a user meets who picks the FIFO example of CreateQueue, and skips consumer groups as the page says. */
    @Test
    @UsesExclusiveServer
    void ociExamplesWorkOnAFifoQueue() {
        Caller caller = new Caller(server.url());
        Story story = Story.of(ApiDocument.OCI_QUEUE, caller);
        for (Operation operation : Document.of(ApiDocument.OCI_QUEUE).operations()) {
            for (Operation.Example example : operation.examples()) {
                boolean isPicked = operation.id().equals("CreateQueue")
                        ? example.name().equals("fifo")
                        : !operation.id().contains("ConsumerGroup")
                                && !example.name().equals("consumerGroups");
                if (isPicked) {
                    Answer answer = caller.send(operation, example, story::fill);

                    answer.check(operation);
                    assertThat(answer.status())
                            .as("%s %s: %s", operation.id(), example, answer)
                            .matches(example::expects, "is the status expected");
                    if (!example.refused()) {
                        story.learnFrom(operation, example, answer);
                    }
                    if (operation.id().equals("GetMessages")) {
                        String path = operation
                                .plainPath()
                                .replace(
                                        "{queueId}",
                                        story.fill(operation.parameters().get(0).value()));
                        Answer busy = new Answer(Http.send(Http.request(server.url() + path + "?channelFilter=cards")));
                        assertThat(busy.status()).as("%s", busy).isEqualTo(409);
                        busy.check(operation);
                    }
                }
            }
        }
    }

    /** Sends the example with its placeholders, as a user who has not replaced them would. */
    private static void sendUnfilled(Caller caller, Story story, Operation operation, Operation.Example example) {
        String all = operation.parameters() + " " + example;
        if (!story.fill(all).equals(all)) {
            caller.send(operation, example, UnaryOperator.identity()).check(operation);
        }
    }

    /** Sends bodies that are malformed or of the wrong kind. */
    private static void sendInvalidBodies(Caller caller, Operation operation) {
        if (operation.hasBody()) {
            for (String body : isXml(operation) ? XML_NONSENSE : JSON_NONSENSE) {
                Answer answer = caller.send(operation, body, UnaryOperator.identity());
                answer.check(operation);
                assertThat(answer.status()).as("%s of %s", body, operation.id()).isBetween(200, 499);
            }
        }
    }

    /** An empty document. */
    private static String emptyDocument(Operation operation) {
        return isXml(operation) ? "<" + new XmlContent(operation.document()).root(operation.bodySchema()) + "/>" : "{}";
    }

    private static boolean isXml(Operation operation) {
        return operation.bodyType().endsWith("/xml");
    }
}
