package dev.polyqueue.api.oci.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.testing.TestServer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Free-form tags and defined tags may take 5 KiB each, however they reach the server. */
class TagSizeIT {

    private static final int LIMIT = 5120;
    private static final String FREEFORM = "freeformTags";
    private static final String DEFINED = "definedTags";
    private static final String TOO_LARGE = " must not be larger than 5120 bytes in JSON";

    @AutoClose
    private final CreatedAccount account = CreatedAccount.with("""
            oci:
              queues:
                - displayName: bills
                  compartmentId: shop
                  capabilities: [{type: CONSUMER_GROUPS}]
                  consumerGroups: [{displayName: audit}]
            """);

    private final RawOci http =
            new RawOci(TestServer.shared().url(), account.view.path("tenancyId").stringValue() + "/user/key");
    private final String bills = account.ocid("bills");
    private final String audit =
            Ocid.deriveConsumerGroup(Ocid.queue(bills), "audit").toString();

    @Test
    void bothKindsOfTagsCanReachTheLimitTogether() {
        String tags = tags(FREEFORM, LIMIT) + "," + tags(DEFINED, LIMIT);

        createAndUpdate(tags).forEach(Answer::accepted);

        for (String path : List.of("/queues/" + bills, "/consumerGroups/" + audit)) {
            assertThat(http.get(path).at("/" + FREEFORM).toString()).hasSize(LIMIT);
            assertThat(http.get(path).at("/" + DEFINED).toString()).hasSize(LIMIT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FREEFORM, DEFINED})
    void theApiRefusesLargerTagsAndChangesNothing(String kind) {
        List<String> before = everything();

        for (Answer answer : createAndUpdate(tags(kind, LIMIT + 1))) {
            answer.refused(400, "InvalidParameter");
            assertThat(answer.json().path("message").stringValue()).isEqualTo(kind + TOO_LARGE);
        }

        assertThat(everything()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {FREEFORM, DEFINED})
    void theConsoleRefusesLargerTagsAndChangesNothing(String kind) {
        List<String> before = everything();
        String fields = "\"displayName\":\"new\"," + tags(kind, LIMIT + 1);
        String auditKey = audit.substring(audit.lastIndexOf('.') + 1);

        for (Reply reply : List.of(
                account.tools.post("queues?api=OCI", "{\"compartmentId\":\"shop\"," + fields + "}"),
                account.tools.post("queues/bills/groups", "{" + fields + "}"),
                account.tools.request("PATCH", "queues/bills/groups/" + auditKey, "{" + fields + "}"),
                account.tools.request("PATCH", "queues/bills", "{" + fields + "}"))) {
            assertThat(reply.status()).as("%s", reply).isEqualTo(400);
            assertThat(reply.body().toString()).contains(kind + TOO_LARGE);
        }

        assertThat(everything()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {FREEFORM, DEFINED})
    void aQueueFileWithLargerTagsIsRefusedWithTheirPosition(String kind) {
        List<String> before = everything();
        String file = """
                oci:
                  queues:
                    - displayName: bills
                      compartmentId: shop
                      %1$s
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups:
                        - displayName: audit
                          %1$s
                """.formatted(tags(kind, LIMIT + 1));
        int column = ("      \"" + kind + "\": ").length() + 1;

        Reply reply = account.tools.request("PUT", "accounts/" + account.tools.number, CreatedAccount.body(file));

        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.body().toString())
                .contains(":5:" + column + ": " + kind + TOO_LARGE, ":9:" + (column + 4) + ": " + kind + TOO_LARGE);
        assertThat(everything()).isEqualTo(before);
    }

    /** Earlier versions allowed 32 KiB. */
    @Test
    void aQueueThatAlreadyHasLargerTagsKeepsThemThroughAnUpdate() {
        String value = "x".repeat(4 * LIMIT);
        TestServer.shared().bean(QueueService.class).revise(Ocid.queue(bills).key(account.tools.number), queue -> {
            Map<String, String> attributes = new HashMap<>(queue.definition().attributes());
            new DefinedTags(Map.of("n", Map.of("a", value))).addTo(attributes);
            return Optional.of(
                    Revision.of(queue).withDefinition(queue.definition().withAttributes(attributes)));
        });

        http.put("/queues/" + bills, "{\"visibilityInSeconds\":45}").accepted();

        assertThat(http.get("/queues/" + bills).at("/definedTags/n/a").stringValue())
                .isEqualTo(value);
    }

    private List<Answer> createAndUpdate(String tags) {
        return List.of(
                http.post("/queues", "{\"displayName\":\"new\",\"compartmentId\":\"shop\"," + tags + "}"),
                http.put("/queues/" + bills, "{" + tags + "}"),
                http.post("/consumerGroups", "{\"displayName\":\"new\",\"queueId\":\"" + bills + "\"," + tags + "}"),
                http.put("/consumerGroups/" + audit, "{" + tags + "}"));
    }

    private List<String> everything() {
        return Stream.of("/queues", "/consumerGroups", "/workRequests")
                .map(path -> http.get(path).ok().body())
                .toList();
    }

    /** A field whose value has the given size in JSON. */
    private static String tags(String kind, int bytes) {
        String frame = kind.equals(FREEFORM) ? "{\"a\":\"%s\"}" : "{\"n\":{\"a\":\"%s\"}}";
        return "\"" + kind + "\": "
                + frame.formatted("x".repeat(bytes - frame.formatted("").length()));
    }
}
