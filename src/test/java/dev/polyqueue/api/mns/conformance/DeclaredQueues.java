package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.ServiceException;
import com.aliyun.mns.common.ServiceHandlingRequiredException;
import com.aliyun.mns.model.Message;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An account whose clock stands still, with queues that the SDK cannot create. */
final class DeclaredQueues implements AutoCloseable {

    private final CreatedAccount account;

    /** @param queues mappings of a queue file */
    DeclaredQueues(String... queues) {
        account = CreatedAccount.with("mns: {queues: [" + String.join(", ", queues) + "]}");
        succeeded(tools().post("clock/freeze", "{}"));
    }

    TestAccount tools() {
        return account.tools;
    }

    MNSClient client() {
        return account.mns;
    }

    CloudQueue sdk(String queue) {
        return account.mns.getQueueRef(queue);
    }

    Message send(String queue, @Nullable String group, String body) {
        return sdk(queue).putMessage(message(group, body));
    }

    static Message message(@Nullable String group, String body) {
        return TestQueue.raw(body, message -> message.setMessageGroupId(group));
    }

    List<Message> receive(String queue) throws ServiceHandlingRequiredException {
        return Objects.requireNonNullElse(sdk(queue).batchPopMessage(16), List.of());
    }

    Message receiveOne(String queue) throws ServiceHandlingRequiredException {
        List<Message> received = receive(queue);
        assertThat(received).hasSize(1);
        return received.get(0);
    }

    List<Message> peek(String queue) throws ServiceHandlingRequiredException {
        return Objects.requireNonNullElse(sdk(queue).batchPeekMessage(16), List.of());
    }

    /** The numbers of active, inactive and delayed messages. */
    List<Long> counts(String queue) {
        var meta = sdk(queue).getAttributes();
        return List.of(meta.getActiveMessages(), meta.getInactiveMessages(), meta.getDelayMessages());
    }

    void advance(String by) {
        succeeded(tools().post("clock/advance", "{\"by\": \"" + by + "\"}"));
    }

    /** A request of the console about a queue. */
    Reply console(String method, String queue, String path, String json) {
        return tools().request(method, "queues/" + queue + path + "?api=MNS&account=" + tools().number, json);
    }

    static Reply succeeded(Reply reply) {
        assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
        return reply;
    }

    static List<String> bodies(List<Message> messages) {
        return messages.stream().map(Message::getMessageBodyAsRawString).toList();
    }

    static String errorCode(Throwable failure) {
        return failure instanceof ServiceException refused
                ? refused.getErrorCode()
                : ((ServiceHandlingRequiredException) failure).getErrorCode();
    }

    @Override
    public void close() {
        account.close();
    }
}
