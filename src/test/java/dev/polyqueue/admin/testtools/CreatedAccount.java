package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.ServiceHandlingRequiredException;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.model.MessageMetadata;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An account that the server has described, with clients of all three APIs that use the credentials in its answer. */
public final class CreatedAccount implements AutoCloseable {

    public final JsonNode view;
    public final TestAccount tools;
    public final MNSClient mns;
    public final QueueAdminClient ociAdmin;
    final QueueClient oci;

    private CreatedAccount(TestServer server, Reply reply) {
        assertThat(reply.status()).as("%s", reply).isIn(200, 201);
        this.view = reply.body();
        this.tools = TestAccount.on(server, view.path("account").stringValue());
        this.mns = Mns.client(
                server.url(),
                SignVersion.V2,
                view.path("accessKeyId").stringValue(),
                view.path("secretAccessKey").stringValue());
        var caller = Clients.caller(view.path("tenancyId").stringValue());
        this.ociAdmin = Clients.admin(server.url(), caller);
        this.oci = Clients.data(server.url(), caller);
    }

    public static CreatedAccount with(String queueFile) {
        return on(TestServer.shared(), queueFile);
    }

    public static CreatedAccount on(TestServer server, String queueFile) {
        return new CreatedAccount(server, TestAccount.on(server).post("accounts", body(queueFile)));
    }

    static CreatedAccount put(TestServer server, String account, String queueFile) {
        return new CreatedAccount(
                server, TestAccount.on(server).request("PUT", "accounts/" + account, body(queueFile)));
    }

    public static String body(String queueFile) {
        return new JsonMapper().writeValueAsString(Map.of("queues", queueFile));
    }

    /** The queues that exist now, such as {@code SQS orders}. */
    public List<String> queues() {
        return tools.get("accounts/" + tools.number)
                .at("/queues")
                .valueStream()
                .map(queue -> queue.path("api").stringValue() + " "
                        + queue.path("name").stringValue())
                .toList();
    }

    public String url(String name) {
        return queue("SQS", name).path("url").stringValue();
    }

    public String ocid(String name) {
        return queue("OCI", name).path("id").stringValue();
    }

    /** The header that selects this account in a request to OCI Queue that no SDK sends. */
    public String ociAuthorization() {
        return "Signature keyId=\"" + view.path("tenancyId").stringValue() + "/user/key\"";
    }

    private JsonNode queue(String api, String name) {
        return view.path("queues")
                .valueStream()
                .filter(queue -> queue.path("api").stringValue().equals(api)
                        && queue.path("name").stringValue().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public void put(String ocid, String content) {
        put(ocid, PutMessagesDetailsEntry.builder().content(content).build());
    }

    public void put(String ocid, String content, Map<String, String> attributes) {
        put(ocid, content, MessageMetadata.builder().customProperties(attributes));
    }

    public void putInChannel(String ocid, String content, @Nullable String channel) {
        put(ocid, content, MessageMetadata.builder().channelId(channel));
    }

    private void put(String ocid, String content, MessageMetadata.Builder metadata) {
        put(
                ocid,
                PutMessagesDetailsEntry.builder()
                        .content(content)
                        .metadata(metadata.build())
                        .build());
    }

    private void put(String ocid, PutMessagesDetailsEntry entry) {
        oci.putMessages(PutMessagesRequest.builder()
                .queueId(ocid)
                .putMessagesDetails(
                        PutMessagesDetails.builder().messages(List.of(entry)).build())
                .build());
    }

    public List<GetMessage> receive(String ocid) {
        return receive(ocid, null);
    }

    public List<GetMessage> receive(String ocid, @Nullable String channel) {
        return oci.getMessages(GetMessagesRequest.builder()
                        .queueId(ocid)
                        .channelFilter(channel)
                        .timeoutInSeconds(0)
                        .limit(10)
                        .build())
                .getGetMessages()
                .getMessages();
    }

    public List<String> get(String ocid) {
        return receive(ocid).stream().map(GetMessage::getContent).toList();
    }

    public void sendToMns(String queue, String body) {
        mns.getQueueRef(queue).putMessage(new Message(body));
    }

    public Optional<String> receiveFromMns(String queue) {
        try {
            return Optional.ofNullable(mns.getQueueRef(queue).popMessage()).map(Message::getMessageBodyAsString);
        } catch (ServiceHandlingRequiredException refused) {
            throw new AssertionError(refused);
        }
    }

    @Override
    public void close() {
        tools.sqs.close();
        mns.close();
        ociAdmin.close();
        oci.close();
    }
}
