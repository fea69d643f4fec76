package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.common.BatchDeleteException;
import com.aliyun.mns.common.BatchSendException;
import com.aliyun.mns.common.ServiceException;
import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.api.oci.conformance.TestQueue;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.BatchResultErrorEntry;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.SqsException;
import tools.jackson.databind.JsonNode;

/** Faults on batches and on some of their entries, as the official SDKs see them. */
class BatchFaultsIT {

    @AutoClose
    private final CreatedAccount clients = CreatedAccount.with("""
            sqs: {queues: [{name: orders}]}
            oci: {queues: [{displayName: billing, compartmentId: tests}]}
            mns: {queues: [{name: mails}]}
            """);

    private final TestAccount account = clients.tools;
    private final String orders = clients.url("orders");
    private final TestQueue billing = new TestQueue(clients.oci, clients.ocid("billing"));
    private final CloudQueue mails = clients.mns.getQueueRef("mails");

    @Test
    void oneFaultHitsTheBatchActionsOfAllApisWithAnErrorThatIsNotRetried() {
        String id = account.inject("{'action':'DeleteMessage','error':true,'times':9}");

        assertThatThrownBy(() -> delete(List.of("a"))).isInstanceOf(SqsException.class);
        Oci.assertError(400, "InvalidParameter", () -> billing.delete(List.of("a")));
        assertThatThrownBy(() -> mails.batchDeleteMessage(List.of("1-a"))).hasMessageContaining("requested by a test");

        assertThat(account.get("faults/" + id).at("/error").booleanValue()).isTrue();
        assertThat(account.requests("action=DeleteMessage&fault=" + id))
                .extracting(request -> text(request, "action", "queue", "error"))
                .containsExactly(
                        "DeleteMessageBatch orders InvalidParameterValue",
                        "DeleteMessages billing InvalidParameter",
                        "BatchDeleteMessage mails InvalidArgument");
    }

    @Test
    void aBatchActionFaultSparesTheSingleActionAndAPutMessagesFaultNeedsNoCode() {
        account.inject("{'action':'SendMessageBatch','error':true}");
        account.inject("{'action':'PutMessages','error':true}");

        account.send(orders, "spared");

        assertThatThrownBy(() -> send("refused")).isInstanceOf(SqsException.class);
        Oci.assertError(400, "InvalidParameter", () -> billing.put("refused"));
    }

    @Test
    void someEntriesFailInSqs() {
        account.inject("{'action':'SendMessage','error':'InternalError','entries':1}");
        SendMessageBatchResponse sent = send("1", "2", "3", "4");
        assertThat(sent.failed())
                .extracting(BatchResultErrorEntry::id, BatchResultErrorEntry::code, BatchResultErrorEntry::senderFault)
                .containsExactly(tuple("1", "InternalError", false));
        List<Message> messages = account.receive(orders);
        assertThat(messages).extracting(Message::body).containsExactly("2", "3", "4");

        account.inject("{'action':'DeleteMessage','error':true,'entries':2}");
        assertThat(delete(messages.stream().map(Message::receiptHandle).toList())
                        .failed())
                .extracting(BatchResultErrorEntry::id)
                .containsExactly("0", "1");

        account.inject("{'error':true,'entries':1}");
        assertThat(account.receive(orders)).isEmpty(); // has no entries, and is spared
        account.sqs.changeMessageVisibilityBatch(change -> change.queueUrl(orders)
                .entries(messages.subList(0, 2).stream()
                        .map(message -> ChangeMessageVisibilityBatchRequestEntry.builder()
                                .id(message.body())
                                .receiptHandle(message.receiptHandle())
                                .visibilityTimeout(0)
                                .build())
                        .toList()));

        assertThat(account.receive(orders)).extracting(Message::body).containsExactly("3");
        assertThat(account.get("events?type=deleted").at("/events").findValuesAsString("body"))
                .containsExactly("4");
        assertThat(failedBatches()).containsExactly("200 4 1", "200 3 2", "200 2 1");
    }

    @Test
    void aSingleCallIsABatchOfOneAndABatchThatIsRefusedAnywayIsNotAHit() {
        String id = account.inject("{'action':'SendMessage','error':true,'entries':3}");

        assertThatThrownBy(() -> send("same", "same")).hasMessageContaining("Id same repeated");
        assertThat(account.get("faults/" + id).at("/hits").intValue()).isZero();

        assertThatThrownBy(() -> account.send(orders, "one")).hasMessageContaining("requested by a test");
        assertThat(account.receive(orders)).isEmpty();
    }

    @Test
    void someEntriesFailInOci() {
        billing.put("1", "2", "3");
        List<String> receipts =
                billing.get().stream().map(GetMessage::getReceipt).toList();
        account.inject("{'action':'DeleteMessage','error':'InternalServerError','entries':2}");

        var result = billing.delete(receipts);

        assertThat(result.getEntries())
                .extracting(entry -> entry.getErrorCode())
                .containsExactly(500, 500, null);
        assertThat(result.getServerFailures()).isEqualTo(2);
        assertThat(result.getClientFailures()).isZero();
        assertThat(billing.stats().getQueue().getInFlightMessages()).isEqualTo(2);
        assertThat(failedBatches()).containsExactly("200 3 2");
    }

    @Test
    void someEntriesFailInMns() throws Exception {
        account.inject("{'action':'SendMessage','error':true,'entries':1}");
        var batch =
                Stream.of("1", "2", "3").map(com.aliyun.mns.model.Message::new).toList();
        BatchSendException refused = catchThrowableOfType(BatchSendException.class, () -> mails.batchPutMessage(batch));
        assertThat(refused.getMessages())
                .extracting(each -> each.isErrorMessage())
                .containsExactly(true, false, false);
        var received = mails.batchPopMessage(10);
        assertThat(received).extracting(each -> each.getMessageBodyAsString()).containsExactly("2", "3");

        account.inject("{'action':'DeleteMessage','error':true,'entries':1}");
        List<String> handles =
                received.stream().map(each -> each.getReceiptHandle()).toList();
        assertThatThrownBy(() -> mails.batchDeleteMessage(handles))
                .extracting(failure -> failure instanceof ServiceException ? failure : failure.getCause())
                .isInstanceOfSatisfying(
                        BatchDeleteException.class,
                        errors -> assertThat(errors.getErrorMessages()).containsOnlyKeys(handles.get(0)));

        assertThat(mails.getAttributes().getInactiveMessages()).isEqualTo(1);
        assertThat(failedBatches()).containsExactly("500 3 1", "404 2 1");
    }

    private List<String> failedBatches() {
        return account.requests("outcome=failed&fault=true").stream()
                .map(request -> text(request, "status", "entries", "failedEntries"))
                .toList();
    }

    static String text(JsonNode request, String... fields) {
        return Stream.of(fields)
                .filter(request::has)
                .map(field -> request.get(field).asString())
                .collect(Collectors.joining(" "));
    }

    /** Sends messages whose bodies are also the IDs of their entries. */
    private SendMessageBatchResponse send(String... bodies) {
        return account.sqs.sendMessageBatch(send -> send.queueUrl(orders)
                .entries(Stream.of(bodies)
                        .map(body -> SendMessageBatchRequestEntry.builder()
                                .id(body)
                                .messageBody(body)
                                .build())
                        .toList()));
    }

    private DeleteMessageBatchResponse delete(List<String> handles) {
        return account.sqs.deleteMessageBatch(delete -> delete.queueUrl(orders)
                .entries(handles.stream()
                        .map(handle -> DeleteMessageBatchRequestEntry.builder()
                                .id(String.valueOf(handles.indexOf(handle)))
                                .receiptHandle(handle)
                                .build())
                        .toList()));
    }
}
