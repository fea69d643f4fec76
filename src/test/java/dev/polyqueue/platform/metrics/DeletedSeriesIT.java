package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import dev.polyqueue.testing.UsesServerPair;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever is deleted loses its series, which frees its slot. */
class DeletedSeriesIT {

    private static final String INVOCATIONS = "polyqueue_function_invocations_seconds_count";

    @Test
    @Slow
    @UsesServerPair
    void aFunctionAMappingAndATopicLoseTheirSeriesOnBothServers() {
        TestServer first = ServerPair.first();
        Requests second = new Requests(ServerPair.second().url());
        String account = "500000000061";
        String label = "account=\"" + account + "\"";
        try (FunctionEndpoint endpoint = new FunctionEndpoint()) {
            new Requests(first.url()).declare(account, """
                        sqs: {queues: [{name: orders, region: %1$s}]}
                        lambda: {functions: [{name: billing, region: %1$s, endpoint: '%2$s', triggers: [{queue: orders}]}]}
                        sns: {topics: [{name: news, region: %1$s, subscriptions: [{queue: orders}]}]}
                        """.formatted(Sns.REGION, endpoint.url()));
            Sns.on(first, account).publish("arn:aws:sns:%s:%s:news".formatted(Sns.REGION, account), "x");
            await().until(() -> seriesWith(label).stream().anyMatch(each -> each.startsWith("polyqueue_mapping")));
            forgetDeleted(first);
            forgetDeleted(ServerPair.second());
            assertThat(seriesWith(label))
                    .anyMatch(each -> each.startsWith(INVOCATIONS))
                    .anyMatch(each -> each.startsWith("polyqueue_mapping"));

            second.deleteAccount(account);

            await().untilAsserted(() -> assertThat(seriesWith(label)).isEmpty());
        }
    }

    @Test
    @Slow
    @UsesServerPair
    void anOciQueueLosesItsSeriesWhenTheOtherServerDeletesIt() {
        TestServer first = ServerPair.first();
        Requests second = new Requests(ServerPair.second().url());
        Requests requests = new Requests(first.url());
        requests.oci("POST", "queues", "{'displayName':'short-lived','compartmentId':'c'}");
        String queue = requests.oci("GET", "queues?displayName=short-lived", "")
                .at("/items/0/id")
                .stringValue();
        requests.oci("POST", "queues/" + queue + "/messages", "{'messages':[{'content':'a'}]}");
        forgetDeleted(first);
        assertThat(seriesWith(queue)).hasSize(1);

        second.oci("DELETE", "queues/" + queue, "");

        await().untilAsserted(() -> assertThat(seriesWith(queue)).isEmpty());
    }

    private static List<String> seriesWith(String text) {
        return Stream.of(ServerPair.first(), ServerPair.second())
                .flatMap(server -> Scrape.of(server.url()).values().keySet().stream())
                .filter(series -> series.contains(text))
                .toList();
    }

    @Test
    @UsesExclusiveServer
    void anUndeclaredFunctionKeepsItsSeriesWhileItIsSubscribed() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        Sns sns = Sns.on(server, "500000000062");
        String label = "account=\"" + sns.account + "\"";
        String topic = sns.topic();
        String function = "arn:aws:lambda:%s:%s:function:audit".formatted(Sns.REGION, sns.account);
        String subscription = sns.subscribe(topic, "lambda", function, Map.of());
        sns.publish(topic, "x");
        await().until(() -> Scrape.of(server.url()).count(INVOCATIONS, label) > 0);
        forgetDeleted(server);
        assertThat(Scrape.of(server.url()).count(INVOCATIONS, label)).isOne();

        sns.client.unsubscribe(request -> request.subscriptionArn(subscription));

        await().until(() -> Scrape.of(server.url()).count(INVOCATIONS, label) == 0);
        new Requests(server.url()).deleteAccount(sns.account);
    }

    private static void forgetDeleted(TestServer server) {
        server.bean(SeriesLimiter.class).forgetDeleted();
    }
}
