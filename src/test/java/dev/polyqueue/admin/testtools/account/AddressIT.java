package dev.polyqueue.admin.testtools.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The clients' tests cover logical IDs and topics. */
class AddressIT {

    private final CreatedAccount account = CreatedAccount.with("""
            sqs: {queues: [{name: orders}, {name: twice}, {name: twice, region: eu-west-1}]}
            oci: {compartmentId: shop, queues: [{displayName: orders}]}
            """);

    @AfterEach
    void close() {
        account.close();
    }

    @Test
    void aNameIsFoundInItsOwnApiForAsLongAsItsQueueExists() {
        assertThat(find("sqsQueue=orders")).isEqualTo(account.url("orders"));
        assertThat(find("ociQueue=orders")).isEqualTo(account.ocid("orders"));
        assertThat(find("ociQueue=orders&consumerGroup=primary")).isEqualTo(account.ocid("orders"));

        account.tools.sqs.deleteQueue(delete -> delete.queueUrl(account.url("orders")));

        assertThat(refusal("sqsQueue=orders"))
                .endsWith("has no SQS queue named orders. Its SQS queues are [twice, twice]");
    }

    @Test
    void anUnclearRequestIsRefused() {
        assertThat(refusal("sqsQueue=twice")).contains("more than one SQS queue named twice");
        assertThat(List.of("", "sqsQueue=orders&topic=orders", "sqsQueue=orders&consumerGroup=primary"))
                .allSatisfy(query -> assertThat(refusal(query)).startsWith("Specify exactly one"));
    }

    @Test
    void aBriefAccountHasItsRegionButNoLists() {
        String queues = "sqs: {queues: [{name: orders, region: eu-west-1}]}";

        Reply created = account.tools.post("accounts?brief=true", CreatedAccount.body(queues));

        assertThat(created.at("/region").stringValue()).isEqualTo("eu-west-1");
        assertThat(created.at("/queues")).isEmpty();
        assertThat(find("sqsQueue=orders&account=" + created.at("/account").stringValue()))
                .endsWith("/orders");
    }

    private String find(String query) {
        return account.tools.get("address?" + query).at("/address").stringValue();
    }

    private String refusal(String query) {
        Reply reply = account.tools.get("address?" + query);
        assertThat(reply.status()).isEqualTo(400);
        return reply.at("/detail").stringValue();
    }
}
