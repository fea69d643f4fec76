package dev.polyqueue.api.mns.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The JSON API on a server with keys, which are in {@code shared-keys.yaml}. */
class JsonAccessIT {

    private static final String ONE = "{'MessageBody':'hello'}";
    private static final String BATCH = "{'Messages':[" + ONE + "]}";

    private final String url = SharedServer.WITH_RIGHTS.get().url();
    private final SmqProxy owner = as("OWNER");
    private final String queue = "team-" + Mns.newName();
    private final String messages = "/queues/" + queue + "/messages";

    @BeforeEach
    void createQueues() {
        MNSClient client = Mns.client(url, SignVersion.V2, "OWNER", "secret");
        try {
            client.getQueueRef(queue).create();
            client.getQueueRef("q1").create();
        } finally {
            client.close();
        }
    }

    @Test
    @Contract(
            value = {"J5", "J6"},
            evidence = Evidence.OBSERVED)
    void theSignatureOfTheGeneratedSdkIsAccepted() {
        owner.send(new RawMns(url)
                        .bare("/queues/q1/messages")
                        .header("x-mns-version", "2026-04-09")
                        .header("content-type", "application/json")
                        .header("content-md5", "MWSC0bXa1HNf7FjjpzsM9Q==")
                        .header("date", "Mon, 30 Nov 2026 17:05:00 GMT")
                        .header(
                                "authorization",
                                "MNS4-HMAC-SHA256 Credential=AKID/20261130/cn-local/mns/aliyun_v4_request,"
                                        + "Signature=2fbb2479a2ca1434b32e0e4cc37e91553463268272e09181ff9d5218fc2ba0f2")
                        .POST(BodyPublishers.ofString("{\"MessageBody\":\"hello\"}")))
                .is(201);
    }

    @Test
    @Contract(value = "J5", evidence = Evidence.ASSUMED)
    void theSignedTimeMayBeOneSecondAfterTheDate() {
        owner.send(owner.request("POST", messages, ONE, 1)).is(201);
        owner.send(owner.request("POST", messages, ONE, 2)).refused(403, "SignatureDoesNotMatch");
        owner.send(owner.request("POST", messages, ONE, -1)).refused(403, "SignatureDoesNotMatch");
    }

    @Test
    @Contract(
            value = {"J4", "J5"},
            evidence = Evidence.ASSUMED)
    void forgedJsonRequestsAreRefusedAndSendNothing() {
        as("NOBODY").post(messages, ONE).refused(403, "InvalidAccessKeyId");
        new SmqProxy(url, "OWNER", "guessed").post(messages, ONE).refused(403, "SignatureDoesNotMatch");
        owner.send(signedSend().POST(BodyPublishers.ofString("{\"MessageBody\":\"forged\"}")))
                .refused(400, "InvalidDigest");
        owner.send(signedSend().setHeader("authorization", "Bearer token")).refused(400, "InvalidAuthorizationHeader");
        owner.send(new RawMns(url).bare(messages).header("x-mns-version", "2026-04-09"))
                .refused(400, "MissingAuthorizationHeader");

        owner.get(messages + "?numOfMessages=16&peekonly=true").refused(404, "MessageNotExist");
    }

    @Test
    void aKeyHasTheSameRightsInJsonAndRefusalsAreCounted() {
        long denied = deniedReceives();

        as("SENDER").post(messages, BATCH).is(201);
        as("SENDER").post("/queues/q1/messages", ONE).refused(403, "AccessDenied");
        as("SENDER").get(messages + "?numOfMessages=1").refused(403, "AccessDenied");
        as("BATCHES").post(messages, BATCH).is(201);
        as("BATCHES").post(messages, "{'MessageBody':'x','Messages':null}").refused(403, "AccessDenied");

        assertThat(deniedReceives()).isGreaterThan(denied);
    }

    private static long deniedReceives() {
        return SharedServer.WITH_RIGHTS
                .get()
                .bean(MeterRegistry.class)
                .find("polyqueue.requests")
                .tags("api", "mns", "action", "BatchReceiveMessage", "outcome", "denied")
                .timers()
                .stream()
                .mapToLong(Timer::count)
                .sum();
    }

    private HttpRequest.Builder signedSend() {
        return owner.request("POST", messages, ONE, 0);
    }

    private SmqProxy as(String keyId) {
        return new SmqProxy(url, keyId, "secret");
    }
}
