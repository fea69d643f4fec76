package dev.polyqueue.admin.testtools.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.model.CreateQueueDetails;
import com.oracle.bmc.queue.model.QueueSummary;
import com.oracle.bmc.queue.requests.CreateQueueRequest;
import com.oracle.bmc.queue.requests.DeleteQueueRequest;
import com.oracle.bmc.queue.requests.GetWorkRequestRequest;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import com.oracle.bmc.queue.requests.ListWorkRequestsRequest;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

class AccountsIT {

    private static final String QUEUES = """
            sqs:
              queues:
                - {name: orders, deadLetterQueue: {name: orders-dead, maxReceiveCount: 3}}
                - {name: orders-dead}
            oci:
              compartmentId: shop
              queues:
                - {displayName: billing, visibilityInSeconds: 3600}
            mns:
              queues:
                - {name: mails, VisibilityTimeout: 3600}
            """;

    private final TestServer server = TestServer.shared();

    @Test
    void theCredentialsOfAnAccountSelectItsQueuesInAllApis() {
        try (CreatedAccount one = CreatedAccount.with(QUEUES);
                CreatedAccount other = CreatedAccount.with(QUEUES)) {
            assertThat(one.tools.number).matches("[0-9]{12}");
            assertThat(one.queues())
                    .containsExactlyInAnyOrder("SQS orders", "SQS orders-dead", "OCI billing", "MNS mails");
            assertThat(one.url("orders"))
                    .isEqualTo(one.tools
                            .sqs
                            .getQueueUrl(queue -> queue.queueName("orders"))
                            .queueUrl());
            String billing = one.ocid("billing");
            assertThat(other.ocid("billing")).isEqualTo(billing);

            one.tools.send(one.url("orders"), "order");
            one.put(billing, "bill");
            one.sendToMns("mails", "mail");

            assertThat(other.tools.receive(other.url("orders"))).isEmpty();
            assertThat(other.get(billing)).isEmpty();
            assertThat(other.receiveFromMns("mails")).isEmpty();
            MNSClient signingWithV4 = Mns.client(server.url(), SignVersion.V4, one.tools.number, "any");
            assertThat(signingWithV4.getQueueRef("mails").getAttributes().getActiveMessages())
                    .isOne();
            signingWithV4.close();
            assertThat(one.tools.receive(one.url("orders"))).hasSize(1);
            assertThat(one.get(billing)).containsExactly("bill");
            assertThat(one.receiveFromMns("mails")).contains("mail");
        }
    }

    @Test
    void ociAndMnsClocksAndFaultsBelongToTheAccount() {
        try (CreatedAccount one = CreatedAccount.with(QUEUES);
                CreatedAccount other = CreatedAccount.with(QUEUES)) {
            String billing = one.ocid("billing");
            one.tools.post("faults", "{\"action\":\"PutMessages\",\"queue\":\"billing\",\"error\":\"Conflict\"}");
            other.put(billing, "bill");
            assertThatThrownBy(() -> one.put(billing, "refused")).isInstanceOf(BmcException.class);
            one.put(billing, "bill");
            for (CreatedAccount account : List.of(one, other)) {
                account.sendToMns("mails", "mail");
                assertThat(account.get(billing)).containsExactly("bill");
                assertThat(account.receiveFromMns("mails")).isPresent();
            }

            one.tools.post("clock/advance", "{\"by\":\"2h\"}");

            assertThat(one.get(billing)).containsExactly("bill");
            assertThat(one.receiveFromMns("mails")).isPresent();
            assertThat(other.get(billing)).isEmpty();
            assertThat(other.receiveFromMns("mails")).isEmpty();
        }
    }

    @Test
    void aTenancySeesOnlyItsOwnQueuesAndWorkRequests() {
        try (CreatedAccount one = CreatedAccount.with("");
                CreatedAccount other = CreatedAccount.with("");
                QueueAdminClient byDefault = Clients.admin(server.url())) {
            String compartment = "of-" + one.tools.number;
            var details = CreateQueueDetails.builder().displayName("jobs").compartmentId(compartment);
            var work = GetWorkRequestRequest.builder()
                    .workRequestId(one.ociAdmin
                            .createQueue(CreateQueueRequest.builder()
                                    .createQueueDetails(details.build())
                                    .build())
                            .getOpcWorkRequestId())
                    .build();
            Reply byConsole = one.tools.post(
                    "queues?api=OCI", "{\"displayName\":\"mails\",\"compartmentId\":\"" + compartment + "\"}");
            String jobs = one.ociAdmin
                    .getWorkRequest(work)
                    .getWorkRequest()
                    .getResources()
                    .get(0)
                    .getIdentifier();
            var queues = ListQueuesRequest.builder().compartmentId(compartment).build();
            var allWork =
                    ListWorkRequestsRequest.builder().compartmentId(compartment).build();

            assertThat(byConsole.status()).isEqualTo(201);
            assertThat(one.ociAdmin.listQueues(queues).getQueueCollection().getItems())
                    .extracting(QueueSummary::getDisplayName)
                    .containsExactlyInAnyOrder("jobs", "mails");
            assertThat(one.ociAdmin
                            .listWorkRequests(allWork)
                            .getWorkRequestSummaryCollection()
                            .getItems())
                    .hasSize(2);
            for (QueueAdminClient stranger : List.of(other.ociAdmin, byDefault)) {
                assertThat(stranger.listQueues(queues).getQueueCollection().getItems())
                        .isEmpty();
                assertThat(stranger.listWorkRequests(allWork)
                                .getWorkRequestSummaryCollection()
                                .getItems())
                        .isEmpty();
                assertThatThrownBy(() -> stranger.getWorkRequest(work)).hasMessageContaining("NotAuthorizedOrNotFound");
                assertThatThrownBy(() -> stranger.deleteQueue(
                                DeleteQueueRequest.builder().queueId(jobs).build()))
                        .hasMessageContaining("NotAuthorizedOrNotFound");
            }
        }
    }

    @Test
    void consumerGroupsBelongToTheAccountAndSurviveItsReset() {
        String queues = """
                oci:
                  queues:
                    - displayName: jobs
                      compartmentId: shop
                      capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: true}]
                      consumerGroups: [{displayName: audit, isEnabled: true}]
                """;
        try (CreatedAccount one = CreatedAccount.with(queues);
                CreatedAccount other = CreatedAccount.with(queues)) {
            String jobs = one.ocid("jobs");
            String audit = Ocid.deriveConsumerGroup(Ocid.queue(jobs), "audit").toString();
            String messages = "/queues/" + jobs + "/messages?timeoutInSeconds=0&consumerGroupId=" + audit;
            one.put(jobs, "before");

            one.tools.post("reset", "");

            one.put(jobs, "after");
            assertThat(oci(other, "GET", messages).body()).doesNotContain("after");
            assertThat(oci(other, "DELETE", "/consumerGroups/" + audit).statusCode())
                    .isEqualTo(202);
            assertThat(oci(other, "GET", messages).statusCode()).isEqualTo(404);
            assertThat(oci(one, "GET", messages).body()).contains("after").doesNotContain("before");
        }
    }

    /** The SDK on this class path is older than consumer groups. */
    private HttpResponse<String> oci(CreatedAccount account, String method, String path) {
        HttpRequest request = Http.request(server.url() + OciHttp.VERSION + path)
                .header(
                        "Authorization",
                        "Signature keyId=\"" + account.view.path("tenancyId").stringValue() + "/user/00\"")
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return Http.send(request);
    }

    @Test
    void aDeletedAccountHasNothingAndItsWaitingReceivesFail() {
        try (CreatedAccount account = CreatedAccount.with(QUEUES + "  topics: [{name: news}]")) {
            TestAccount tools = account.tools;
            CompletableFuture<List<Message>> poll = tools.beginReceive(account.url("orders"));
            tools.awaitWaitingReceive(server);
            tools.post("clock/freeze", "");

            assertThat(tools.request("DELETE", "accounts/" + tools.number, "").status())
                    .isEqualTo(204);

            assertThatThrownBy(poll::join).hasCauseInstanceOf(QueueDoesNotExistException.class);
            tools.post("reset", ""); // what was declared is forgotten too
            assertThat(account.queues()).isEmpty();
            assertThat(server.database().jdbc().queryForList("""
                    SELECT account FROM (
                      SELECT account FROM topic UNION ALL SELECT account FROM work_request
                      UNION ALL SELECT account FROM account_clock
                      UNION ALL SELECT account FROM test_account) AS owned
                    WHERE account = ?
                    """, tools.number)).isEmpty();
        }
    }

    @Test
    @UsesExclusiveServer
    void anAccountIsDeletedAfterAnHourInWhichNeitherAnApiNorTheTestToolsWereUsed() {
        TestServer exclusive = SharedServer.EXCLUSIVE.get();
        try (CreatedAccount abandoned = CreatedAccount.on(exclusive, QUEUES);
                CreatedAccount young = CreatedAccount.on(exclusive, QUEUES);
                CreatedAccount polled = CreatedAccount.on(exclusive, QUEUES);
                CreatedAccount checked = CreatedAccount.on(exclusive, QUEUES)) {
            polled.get(polled.ocid("billing"));
            checked.tools.get("clock");

            // A scheduled run would delete an account that aged by an hour between its two queries
            exclusive.withoutJobs(() -> {
                Map.of(abandoned, 61, young, 30, polled, 61, checked, 61)
                        .forEach((account, minutes) -> exclusive
                                .database()
                                .jdbc()
                                .update(
                                        "UPDATE test_account SET used_at = used_at - ? WHERE account = ?",
                                        Duration.ofMinutes(minutes).toMillis(),
                                        account.tools.number));
                exclusive.bean(TemporaryAccountReaper.class).deleteUnused();
            });

            assertThat(abandoned.queues()).isEmpty();
            assertThat(List.of(young, polled, checked))
                    .allSatisfy(account -> assertThat(account.queues()).hasSize(4));
        }
    }

    @Test
    void theErrorForADeadLetterQueueInAnotherRegionMentionsTheRegion() {
        Reply refused = TestAccount.shared().post("accounts", CreatedAccount.body("""
                sqs:
                  queues:
                    - {name: orders, region: eu-west-1, deadLetterQueue: {name: orders-dead, maxReceiveCount: 3}}
                    - {name: orders-dead}
                mns:
                  queues:
                    - {name: mails, region: cn-beijing, DlqPolicy: {DeadLetterTargetQueue: failed, MaxReceiveCount: 3}}
                    - {name: failed}
                  topics:
                    - name: news
                      region: cn-beijing
                      subscriptions:
                        - {name: web, Endpoint: "http://localhost:8080", DlqPolicy: {DeadLetterTargetQueue: failed}}
                """));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.at("/detail").stringValue())
                .contains(
                        "the dead-letter queue orders-dead does not exist in this account and region",
                        "The DeadLetterTargetQueue failed does not exist in this account and region",
                        "The dead-letter queue failed does not exist in this account and region");
    }

    @Test
    void mistakesAreListedAndLeaveNoAccountBehind() {
        TestAccount caller = TestAccount.shared();
        String name = "left-" + caller.number;

        Reply misspelt = caller.post("accounts", CreatedAccount.body("sqs: {queues: [{name: a, DelaySecond: 1}]}"));
        Reply foreign = caller.post("accounts", CreatedAccount.body("mns: {queues: [{name: a, account: 42}]}"));
        Reply missing = caller.post(
                "accounts",
                CreatedAccount.body(
                        "sqs: {queues: [{name: %s, deadLetterQueue: {name: b, maxReceiveCount: 1}}]}".formatted(name)));

        assertThat(List.of(misspelt, foreign, missing, caller.get("accounts/42")))
                .extracting(Reply::status)
                .containsOnly(400);
        assertThat(misspelt.at("/detail").stringValue()).contains("queues:1:", "did you mean \"DelaySeconds\"");
        assertThat(foreign.at("/detail").stringValue()).contains("cannot specify account 42");
        assertThat(missing.at("/detail").stringValue())
                .contains("the dead-letter queue b does not exist in this account and region; declare or create it");
        assertThat(server.database()
                        .jdbc()
                        .queryForList("SELECT account FROM test_account WHERE strpos(queues, ?) > 0", name))
                .isEmpty();
    }
}
