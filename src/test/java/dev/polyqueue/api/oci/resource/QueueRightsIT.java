package dev.polyqueue.api.oci.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.auth.StringPrivateKeySupplier;
import com.oracle.bmc.http.signing.DefaultRequestSigner;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.api.oci.web.OciHandlerMapping;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Every operation that names a queue or one of its consumer groups checks that the key may use that queue. The keys are
 * in {@code shared-keys.yaml}.
 */
class QueueRightsIT {

    /** Valid for every operation, since each ignores the fields of the others. */
    private static final String BODY = """
            {"displayName":"%s","compartmentId":"c","queueId":"%s","purgeType":"BOTH","visibilityInSeconds":1,
             "capabilities":[{"type":"CONSUMER_GROUPS"}],"deadLetterQueueDeliveryCount":1,
             "messages":[{"content":"x"}],"entries":[{"receipt":"x","visibilityInSeconds":1}]}""";

    private static TestServer server;
    private static String bills;
    private static String audit;

    @BeforeAll
    static void start() {
        server = SharedServer.WITH_RIGHTS.get();
        bills = create("/queues", "bills", "");
        audit = create("/consumerGroups", "audit", bills);
    }

    @Test
    void aKeyCannotUseAQueueThatItsEntryLeavesOut() {
        String before = send("owner", "GET", "/workRequests", "").ok().body();
        var mappings = server.bean(OciHandlerMapping.class).getHandlerMethods().keySet();
        int tried = 0;
        for (var mapping : mappings) {
            String method =
                    mapping.getMethodsCondition().getMethods().iterator().next().name();
            String path = mapping.getPatternValues().iterator().next().substring(RawOci.VERSION.length());
            if (!path.contains("{queueId}") && !path.contains("{consumerGroupId}") && method.equals("GET")) {
                continue; // lists and work requests
            }
            String body = method.startsWith("P") ? BODY.formatted("team-x", bills) : "";
            if (method.equals("POST") && !path.contains("{")) {
                continue; // creations
            }
            String filled = path.replace("{messageReceipt}", "x");
            assertForbidden(
                    send("team", method, filled.replace("{queueId}", bills).replace("{consumerGroupId}", audit), body));
            if (path.contains("/messages")) {
                assertForbidden(send("team", method, filled.replace("{queueId}", bills + "-dlq"), body));
            }
            if (path.contains("{consumerGroupId}")) {
                assertForbidden(send("team", method, filled.replace("{consumerGroupId}", bills), body));
            }
            tried++;
        }
        assertThat(tried).isEqualTo(16);
        assertNameForbidden(send("team", "POST", "/queues", BODY.formatted("bills", "")));
        Answer consumerGroup = send("team", "POST", "/consumerGroups", BODY.formatted("team-x", bills));
        consumerGroup.refused(400, "RelatedResourceNotAuthorizedOrNotFound");
        assertThat(consumerGroup.body()).doesNotContain("bills");
        assertThat(send("owner", "GET", "/workRequests", "").ok().body()).isEqualTo(before);
    }

    @Test
    void aKeyCannotRenameItsQueueToANameThatItMayNotUse() {
        String own = create("/queues", "team-orders", "");
        assertNameForbidden(send("team", "PUT", "/queues/" + own, "{\"displayName\":\"bills\"}"));
        send("team", "PUT", "/queues/" + own, "{\"displayName\":\"team-returns\"}")
                .accepted();
    }

    @Test
    void listsLeaveOutWhatAKeyMayNotUse() {
        for (String list :
                List.of("/queues?id=" + bills, "/consumerGroups?queueId=" + bills, "/consumerGroups?id=" + audit)) {
            assertThat(send("owner", "GET", list, "").items()).isNotEmpty();
            assertThat(send("team", "GET", list, "").items()).isEmpty();
        }
    }

    @Test
    void aKeySeesOnlyTheWorkRequestsOfItsQueues() {
        String list = "/workRequests?compartmentId=watched";
        List<String> own = new ArrayList<>();
        List<String> foreign = new ArrayList<>();
        for (String name : List.of("team-a", "bills", "team-b", "bills")) {
            List<String> work = name.equals("bills") ? foreign : own;
            String details = BODY.replace("\"c\"", "\"watched\"");
            work.add(send("owner", "POST", "/queues", details.formatted(name, ""))
                    .accepted());
            String queue = resourceOf(work.get(work.size() - 1));
            work.add(send("owner", "POST", "/consumerGroups", details.formatted("group", queue))
                    .accepted());
            work.add(send("owner", "PUT", "/queues/" + queue, "{\"visibilityInSeconds\":2}")
                    .accepted());
            work.add(send("owner", "DELETE", "/queues/" + queue, "").accepted());
        }

        List<String> listed = new ArrayList<>();
        for (String page = ""; page != null; ) {
            Answer answer = send("team", "GET", list + "&limit=1" + page, "");
            assertThat(answer.items()).hasSize(1);
            listed.add(answer.at("/items/0/id").stringValue());
            page = answer.response()
                    .headers()
                    .firstValue("opc-next-page")
                    .map("&page="::concat)
                    .orElse(null);
        }
        assertThat(listed).containsExactlyInAnyOrderElementsOf(own);
        assertThat(send("owner", "GET", list + "&limit=100", "").items()).hasSize(16);
        for (String part : List.of("", "/logs", "/errors")) {
            own.forEach(
                    id -> send("team", "GET", "/workRequests/" + id + part, "").ok());
            foreign.forEach(id ->
                    send("team", "GET", "/workRequests/" + id + part, "").refused(404, "NotAuthorizedOrNotFound"));
        }
        assertThat(send("team", "GET", list + "&workRequestId=" + foreign.get(0), "")
                        .items())
                .isEmpty();
    }

    @Test
    void aKeyDoesNotSeeDeletedQueuesThatItMayNotUse() {
        String queue = create("/queues", "bills", "");
        String consumerGroup = create("/consumerGroups", "audit", queue);
        send("owner", "DELETE", "/queues/" + queue, "").accepted();

        assertForbidden(send("team", "GET", "/queues/" + queue, ""));
        assertForbidden(send("team", "GET", "/consumerGroups/" + consumerGroup, ""));
        for (String list :
                List.of("/queues?compartmentId=c&lifecycleState=DELETED", "/consumerGroups?queueId=" + queue)) {
            assertThat(send("owner", "GET", list, "").items()).isNotEmpty();
            assertThat(send("team", "GET", list, "").items()).isEmpty();
        }
    }

    @Test
    void theRightToAnOperationOnOneMessageIncludesItsBatchAndNothingElse() {
        String actions = "/queues/" + bills + "/messages/actions/";
        send("worker", "POST", actions + "deleteMessages", BODY).ok();
        Answer update = send("worker", "POST", actions + "updateMessages", BODY);
        update.refused(404, "NotAuthorizedOrNotFound");
        assertThat(update.body()).contains("may not use UpdateMessages");
    }

    @Test
    void onlyAKeyThatMayUseAFifoQueueLearnsOfItsDuplicatesAndBusyChannels() {
        String messages = fifoMessages("bills");
        String get = messages + "?timeoutInSeconds=0&channelFilter=a";
        put("owner", messages, "1").ok();
        String receipt = send("owner", "GET", get, "").at("/messages/0/receipt").stringValue();

        assertThat(put("owner", messages, "1").at("/messages/0/isDeduplicated").booleanValue())
                .isTrue();
        send("owner", "GET", get, "").refused(409, "ChannelBusy");
        assertForbidden(put("team", messages, "1"));
        assertForbidden(send("team", "GET", get, ""));
        send("worker", "GET", get, "").refused(404, "NotAuthorizedOrNotFound");
        assertThat(send("worker", "DELETE", messages + "/" + receipt, "").status())
                .isEqualTo(204);
    }

    @Test
    void aFifoQueuesMessagesCountTowardAQuotaButItsDuplicatesDoNot() {
        String messages = fifoMessages("small-orders");
        for (String id : List.of("1", "1", "1", "2")) {
            put("small", messages, id).ok();
        }

        Answer throttled = await().until(() -> put("small", messages, "2"), answer -> answer.status() != 200);

        throttled.refused(429, "TooManyRequests");
        assertThat(throttled.body()).contains("is limited to 2 stored messages, and its queues hold 2");
    }

    @Test
    void unsignedRequestsAreRefusedBeforeTheirUrlIsValidated() {
        RawOci http = new RawOci(server.url());
        for (String target : List.of("/nowhere", "/queues?id=%ff", "/queues/x/actions/purge")) {
            http.get(target).refused(401, "NotAuthenticated");
        }
    }

    /** Only the OCID that the caller sent may appear, as for a resource that does not exist. */
    private static void assertForbidden(Answer answer) {
        assertThat(answer.json().at("/message").stringValue())
                .as("%s", answer.response().request())
                .matches("Authorization failed or requested resource not found: (queue|consumer group) ocid1\\S+");
        answer.refused(404, "NotAuthorizedOrNotFound");
    }

    private static void assertNameForbidden(Answer answer) {
        assertThat(answer.body()).as("%s", answer.response().request()).contains("may not use the queue bills");
        answer.refused(404, "NotAuthorizedOrNotFound");
    }

    private static String create(String path, String name, String queueId) {
        return create(path, BODY.formatted(name, queueId));
    }

    /** Creates a FIFO queue, and returns the path of its messages. */
    private static String fifoMessages(String name) {
        String details = """
                {"displayName":"%s","compartmentId":"c","queueType":"FIFO","visibilityInSeconds":600}""";
        return "/queues/" + create("/queues", details.formatted(name)) + "/messages";
    }

    private static Answer put(String user, String messages, String deduplicationId) {
        String details = """
                {"messages":[{"content":"x","messageDeduplicationId":"%s","metadata":{"channelId":"a"}}]}""";
        return send(user, "POST", messages, details.formatted(deduplicationId));
    }

    private static String create(String path, String details) {
        return resourceOf(send("owner", "POST", path, details).accepted());
    }

    private static String resourceOf(String work) {
        return send("owner", "GET", "/workRequests/" + work, "")
                .at("/resources/0/identifier")
                .stringValue();
    }

    private static Answer send(String user, String method, String target, String body) {
        RawOci http = new RawOci(server.url());
        HttpRequest.Builder request = http.request(target).method(method, BodyPublishers.ofString(body));
        DefaultRequestSigner.createRequestSigner(SimpleAuthenticationDetailsProvider.builder()
                        .tenantId("t")
                        .userId(user)
                        .fingerprint("f")
                        .privateKeySupplier(new StringPrivateKeySupplier(Clients.KEY))
                        .build())
                .signRequest(request.build().uri(), method, Map.of(), body.isEmpty() ? null : body)
                .forEach((name, value) -> {
                    if (!Set.of("host", "content-length").contains(name)) {
                        request.header(name, value);
                    }
                });
        return http.send(request);
    }
}
