package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Every metric that the dashboard uses exists, and the page describes exactly the metrics that exist. */
@UsesExclusiveServer
class MetricsDocumentedIT {

    private static final Pattern NAME = Pattern.compile("\\b(polyqueue|jvm|oci_queue)_[a-z0-9_]+");

    private static Scrape scrape;

    @BeforeAll
    static void scrape() {
        Requests requests = new Requests(SharedServer.EXCLUSIVE.get().url());
        requests.sqs("ListQueues", "{}");
        requests.oci(
                "POST",
                "queues",
                "{'displayName':'documented','compartmentId':'c','capabilities':"
                        + "[{'type':'CONSUMER_GROUPS','isPrimaryConsumerGroupEnabled':false}]}");
        String queue = requests.oci("GET", "queues?displayName=documented", "")
                .at("/items/0/id")
                .stringValue();
        requests.oci("POST", "queues/" + queue + "/messages", "{'messages':[{'content':'dropped'}]}");
        scrape = scrapeWithAFunction(requests);
        requests.oci("DELETE", "queues/" + queue, "");
    }

    private static Scrape scrapeWithAFunction(Requests requests) {
        Sns aws = Sns.on(SharedServer.EXCLUSIVE.get(), "500000000063");
        try (FunctionEndpoint endpoint = new FunctionEndpoint()) {
            requests.declare(aws.account, """
                    sqs: {queues: [{name: orders, region: %2$s}]}
                    lambda: {functions: [{name: billing, region: %2$s, endpoint: "%1$s", triggers: [{queue: orders}]}]}
                    """.formatted(endpoint.url(), Sns.REGION));
            aws.sqs.sendMessage(request -> request.queueUrl(aws.url("orders")).messageBody("Hello"));
            // None implies another, because an earlier test's series can linger for a second
            List<String> last = List.of(
                    "polyqueue_mapping_messages_total",
                    "polyqueue_function_invocations_seconds_count",
                    "polyqueue_consumer_group_messages");
            return await().until(
                            () -> Scrape.of(requests.server()),
                            found -> found.names().containsAll(last));
        } finally {
            requests.deleteAccount(aws.account);
        }
    }

    @Test
    void theGrafanaDashboardUsesOnlyExistingMetrics() throws IOException {
        JsonNode dashboard = JsonMapper.shared()
                .readTree(Path.of("docs/operations/grafana/polyqueue.json").toFile());
        Set<String> asked = new TreeSet<>();
        dashboard.findValuesAsString("expr").forEach(expression -> asked.addAll(names(expression)));

        assertThat(asked).hasSizeGreaterThan(20);
        assertThat(scrape.names()).containsAll(asked);
        dashboard
                .at("/templating/list")
                .findValuesAsString("query")
                .forEach(query -> assertThat(scrape.names()).containsAll(names(query)));
    }

    @Test
    void alertsUseOnlyExistingMetricsAndTheTroubleshootingPageSaysWhatToDoAboutEach() throws IOException {
        JsonNode rules = new YAMLMapper()
                .readTree(Path.of("docs/operations/grafana/alerts.yaml").toFile())
                .at("/groups/0/rules");

        assertThat(scrape.names()).containsAll(names(String.join(" ", rules.findValuesAsString("expr"))));
        assertThat(Files.readString(Path.of("docs/operations/troubleshooting.md"))
                        .lines())
                .filteredOn(line -> line.startsWith("### Polyqueue"))
                .isEqualTo(rules.findValuesAsString("alert").stream()
                        .map(alert -> "### " + alert)
                        .toList());
    }

    @Test
    void theMetricsPageDescribesExactlyTheExistingMetrics() throws IOException {
        Set<String> described = names(Files.readString(Path.of("docs/operations/metrics.md")));
        described.removeIf(name -> name.startsWith("jvm_"));
        Set<String> there = new TreeSet<>();
        scrape.names().stream()
                .filter(name -> name.startsWith("polyqueue_") || name.startsWith("oci_queue_"))
                .map(name -> name.replaceFirst("_seconds_(bucket|count|sum)$", "_seconds"))
                .forEach(there::add);

        assertThat(described).isEqualTo(there);
    }

    private static Set<String> names(String text) {
        Set<String> names = new TreeSet<>();
        Matcher matcher = NAME.matcher(text);
        while (matcher.find()) {
            names.add(matcher.group());
        }
        return names;
    }
}
