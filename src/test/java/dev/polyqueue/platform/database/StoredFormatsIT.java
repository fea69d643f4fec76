package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Today's server gives the same answers about a released format's data as the server that wrote it. */
class StoredFormatsIT {

    /** The values that differ in each response. */
    private static final Pattern FRESH = Pattern.compile("(?i)(RequestId|HostId|receipt(Handle)?|serverTime)=");

    private static final Pattern XML_VALUE = Pattern.compile("<(\\w+)>([^<]*)</");

    /** In a path, the ID of the task or plan that the previous call has made. */
    private static final String PREVIOUS_ID = "{id}";

    private record Call(
            String method,
            String path,
            String body,
            Map<String, String> headers,
            String until,
            List<String> ignored,
            int status,
            String answer) {}

    @ParameterizedTest
    @MethodSource("dev.polyqueue.platform.database.StoredFormat#oldestAndNewest")
    void everythingIsReadBackAndTheSchemaIsThatOfANewDatabase(StoredFormat format) {
        TestDatabase database = TestPostgres.newDatabase();

        assertOpensWhole(format, database, () -> {});

        assertThat(StoredFormat.schemaOf(database))
                .containsExactlyInAnyOrderElementsOf(
                        StoredFormat.schemaOf(TestServer.shared().database()));
    }

    @Slow
    @ParameterizedTest
    @MethodSource("dev.polyqueue.platform.database.StoredFormat#between")
    void theFormatsBetweenTheOldestAndTheNewestOpenToo(StoredFormat format) {
        everythingIsReadBackAndTheSchemaIsThatOfANewDatabase(format);
    }

    static void assertOpensWhole(StoredFormat format, TestDatabase database, Runnable beforeUpgrade) {
        try (FunctionEndpoint endpoint = new FunctionEndpoint()) {
            int endpointPort = URI.create(endpoint.baseUrl()).getPort();
            format.loadInto(database, endpointPort);
            beforeUpgrade.run();

            try (TestServer server = TestServer.on(database, format.settings())) {
                // These jobs delete by the real clock, and would otherwise run only during a slow test
                server.bean(BulkTaskService.class).clean();
                server.bean(MessageMaintenanceService.class).removeOldDeadLetterAddresses();

                SoftAssertions softly = new SoftAssertions();
                String answer = "";
                for (String line : format.calls(server.url(), endpointPort)) {
                    answer = repeat(JsonMapper.shared().readValue(line, Call.class), answer, server, softly);
                }
                softly.assertAll();

                await().untilAsserted(() ->
                        assertThat(endpoint.invocations().toString()).contains("pending SNS push", "pending MNS push"));
                assertThat(database.jdbc()
                                .queryForList(
                                        "SELECT attributes ->> 'RedrivePolicy' FROM subscription WHERE queue IS NULL",
                                        String.class))
                        .anySatisfy(
                                policy -> assertThat(policy).contains(":dead").doesNotContain("maxReceiveCount"));
                assertThat(database.jdbc()
                                .queryForList("SELECT attributes ->> 'queueName' FROM work_request", String.class))
                        .as("the names by which a key that is limited to some queues sees its work requests")
                        .contains("deleted")
                        .doesNotContainNull();
            }
        }
    }

    /** Returns today's answer. */
    private static String repeat(Call call, String previousAnswer, TestServer server, SoftAssertions softly) {
        String path = call.path();
        if (path.contains(PREVIOUS_ID)) {
            JsonNode id = JsonMapper.shared().readTree(previousAnswer).path("id");
            assertThat(id.isString())
                    .as("an ID in %s, for %s", previousAnswer, call)
                    .isTrue();
            path = path.replace(PREVIOUS_ID, id.asString());
        }
        HttpRequest.Builder request =
                Http.request(server.url() + path).method(call.method(), BodyPublishers.ofString(call.body()));
        call.headers().forEach(request::header);
        HttpResponse<String> response = call.until().isEmpty()
                ? Http.send(request)
                : await().until(() -> Http.send(request), each -> each.body().contains(call.until()));

        List<String> expected = values(call.answer()).stream()
                .filter(value -> !FRESH.matcher(value).find())
                .filter(value -> call.ignored().stream().noneMatch(name -> value.contains(name + "=")))
                .toList();
        softly.assertThat(response.statusCode())
                .as("%s: %s", call, response.body())
                .isEqualTo(call.status());
        softly.assertThat(values(response.body())).as("%s", call).containsAll(expected);
        if (call.answer().equals("{}")) { // such as an SQS receive that must find nothing
            softly.assertThat(response.body()).as("%s", call).isEqualTo("{}");
        }
        return response.body();
    }

    /** Lists a response's values with their places, so that later versions may add some. */
    private static List<String> values(String body) {
        List<String> values = new ArrayList<>();
        if (body.startsWith("<")) {
            List<String> names = new ArrayList<>();
            XML_VALUE.matcher(body).results().forEach(element -> {
                names.add(element.group(1));
                values.add(Collections.frequency(names, element.group(1)) + "/" + element.group(1) + "="
                        + element.group(2));
            });
        } else if (!body.isEmpty()) {
            addValues("", JsonMapper.shared().readTree(body), values);
        }
        return values;
    }

    private static void addValues(String place, JsonNode node, List<String> values) {
        if (node.isObject()) {
            node.forEachEntry((name, member) -> addValues(place + "/" + name, member, values));
        } else if (node.isArray()) {
            values.add(place + " has " + node.size());
            for (int i = 0; i < node.size(); i++) {
                addValues(place + "/" + i, node.get(i), values);
            }
        } else {
            values.add(place + "=" + node);
        }
    }
}
