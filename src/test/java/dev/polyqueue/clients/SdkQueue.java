package dev.polyqueue.clients;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.ServiceHandlingRequiredException;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.junit.Polyqueue;
import java.util.List;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A queue of any API, behind its official SDK. */
interface SdkQueue extends AutoCloseable {

    /** Sends a message that becomes visible after some seconds. */
    void send(int delaySeconds);

    /** Deletes what it receives, and returns whether there was anything. */
    boolean poll(int seconds);

    @Override
    void close();

    /** @param name {@code oci}, {@code mns}, or that of an SQS queue */
    static SdkQueue of(Polyqueue account, String name) {
        String server = account.endpoint().toString();
        return switch (name) {
            case "oci" -> new InOci(Clients.data(server, Clients.caller(account.tenancyId())), account.queueId(name));
            case "mns" -> {
                MNSClient mns = Mns.client(server, SignVersion.V2, account.accessKeyId(), account.secretAccessKey());
                yield new InMns(mns, mns.getQueueRef(name));
            }
            default -> new InSqs(JUnitClientIT.client(account), account.queueUrl(name));
        };
    }

    record InSqs(SqsClient sqs, String url) implements SdkQueue {

        @Override
        public void send(int delaySeconds) {
            sqs.sendMessage(send -> send.queueUrl(url).messageBody("42").delaySeconds(delaySeconds));
        }

        @Override
        public boolean poll(int seconds) {
            var messages = sqs.receiveMessage(receive -> receive.queueUrl(url).waitTimeSeconds(seconds))
                    .messages();
            messages.forEach(
                    each -> sqs.deleteMessage(delete -> delete.queueUrl(url).receiptHandle(each.receiptHandle())));
            return !messages.isEmpty();
        }

        @Override
        public void close() {
            sqs.close();
        }
    }

    record InOci(QueueClient oci, String id) implements SdkQueue {

        /** OCI Queue has no delays, so a receive hides the message. */
        @Override
        public void send(int delaySeconds) {
            PutMessagesDetails details = PutMessagesDetails.builder()
                    .messages(List.of(
                            PutMessagesDetailsEntry.builder().content("42").build()))
                    .build();
            oci.putMessages(PutMessagesRequest.builder()
                    .queueId(id)
                    .putMessagesDetails(details)
                    .build());
            if (delaySeconds > 0) {
                get(GetMessagesRequest.builder().visibilityInSeconds(delaySeconds));
            }
        }

        @Override
        public boolean poll(int seconds) {
            List<GetMessage> messages = get(GetMessagesRequest.builder().timeoutInSeconds(seconds));
            messages.forEach(each -> oci.deleteMessage(DeleteMessageRequest.builder()
                    .queueId(id)
                    .messageReceipt(each.getReceipt())
                    .build()));
            return !messages.isEmpty();
        }

        private List<GetMessage> get(GetMessagesRequest.Builder request) {
            return oci.getMessages(request.queueId(id).build()).getGetMessages().getMessages();
        }

        @Override
        public void close() {
            oci.close();
        }
    }

    record InMns(MNSClient mns, CloudQueue queue) implements SdkQueue {

        @Override
        public void send(int delaySeconds) {
            Message message = new Message("42");
            message.setDelaySeconds(delaySeconds);
            queue.putMessage(message);
        }

        @Override
        public boolean poll(int seconds) {
            try {
                Message message = queue.popMessage(seconds);
                if (message != null) {
                    queue.deleteMessage(message.getReceiptHandle());
                }
                return message != null;
            } catch (ServiceHandlingRequiredException refused) {
                throw new AssertionError(refused);
            }
        }

        @Override
        public void close() {
            mns.close();
        }
    }
}
