package dev.polyqueue.api.mns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.common.auth.HmacSHA1Signature;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.api.mns.conformance.RawMns.Answer;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.api.mns.subscription.SubscribeRequest;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the holders of keys can and cannot make a secured server do. The keys are in {@code shared-keys.yaml}. */
class MnsAccessIT {

    private static final String MESSAGE = "<Message><MessageBody>x</MessageBody></Message>";
    private static final String DATE = "Mon, 30 Nov 2026 17:04:56 GMT";

    private static TestServer server;

    private final String topic = "/topics/team-" + Mns.newName();
    private final Receiver receiver = new Receiver();

    @BeforeAll
    static void start() {
        server = SharedServer.WITH_RIGHTS.get();
    }

    @BeforeEach
    void createTopic() {
        send("OWNER", "PUT", topic, "").is(201);
    }

    @AfterEach
    void close() {
        receiver.close();
    }

    @Test
    void hostsOnTheAllowListGetPushes() {
        subscribe("OWNER", "http://localhost:" + receiver.port() + "/x").is(201);

        send("OWNER", "POST", topic + "/messages", MESSAGE).is(201);

        await().until(() -> receiver.posts().size() == 1);
    }

    @Test
    void addressesInANetworkOnTheAllowListCanBeSubscribed() {
        subscribe("OWNER", "http://192.0.2.7/").is(201);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "[::1]", "10.0.0.1", "169.254.169.254", "192.0.3.1", "unknown.invalid"})
    void otherHostsCannotBeSubscribedEvenInPrivateNetworks(String host) {
        Answer refused = subscribe("OWNER", "http://" + host + "/").refused(403, "AccessDenied");

        assertThat(refused.text("Message")).contains(host, "POLYQUEUE_PUSH_HOSTS");
        send("OWNER", "GET", topic + "/subscriptions/s", "").refused(404, "SubscriptionNotExist");
    }

    /** Such a subscription comes from a queue file, or from the time before the server had keys. */
    @Test
    void anExistingSubscriptionForAnotherHostGetsNoPushes() {
        TopicKey key = new TopicKey(Provider.ALIBABA, Mns.ACCOUNT, "cn-local", topic.substring("/topics/".length()));
        Subscription subscription = server.bean(TopicService.class)
                .subscribe(key, new SubscribeRequest(receiver.url(), null, null, null).toDraft("s"))
                .orElseThrow();

        send("OWNER", "POST", topic + "/messages", MESSAGE).is(201);

        await().untilAsserted(() -> assertThat(
                        server.bean("mnsPushSender", PushSender.class).latestFailure(subscription))
                .hasValueSatisfying(failure -> assertThat(failure.reason()).contains("is not allowed")));
        assertThat(receiver.posts()).isEmpty();
    }

    @Test
    void subscribingAQueueNeedsTheRightToSendToIt() {
        subscribe("SUBSCRIBER", "acs:mns:::queues/team-orders").refused(403, "AccessDenied");
        subscribe("SENDER", "acs:mns:::queues/bills").refused(403, "AccessDenied");

        subscribe("SENDER", "acs:mns:::queues/team-orders").is(201);
    }

    @Test
    void theRootElementAloneDecidesWhetherASendIsABatch() {
        String queue = "/queues/team-" + Mns.newName();
        send("OWNER", "PUT", queue, "").is(201);
        String batch = "<m:Messages xmlns:m='urn:m'>" + MESSAGE + "</m:Messages>";

        send("BATCHES", "POST", queue + "/messages", "<!-- <Messages> -->" + MESSAGE)
                .refused(403, "AccessDenied");
        send("BATCHES", "POST", queue + "/messages", batch).is(201).root("Messages");
        send("SENDER", "POST", queue + "/messages", batch).is(201).root("Messages");
    }

    private Answer subscribe(String key, String endpoint) {
        String body = "<Subscription><Endpoint>" + endpoint + "</Endpoint></Subscription>";
        return send(key, "PUT", topic + "/subscriptions/s", body);
    }

    private static Answer send(String key, String method, String path, String body) {
        RawMns http = new RawMns(server.url());
        String signed = method + "\n\n\n" + DATE + "\n" + path;
        String signature = new HmacSHA1Signature().computeHashAndBase64Encode("secret", signed);
        return http.send(http.bare(path)
                .header("Date", DATE)
                .header("Authorization", "MNS " + key + ":" + signature)
                .method(method, BodyPublishers.ofString(body)));
    }
}
