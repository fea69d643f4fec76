package dev.polyqueue.api.mns.json;

import static dev.polyqueue.api.mns.json.SmqProxy.each;
import static dev.polyqueue.api.mns.json.SmqProxy.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.MessagePropertyValue;
import com.aliyun.mns.model.QueueMeta;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The ten operations of the JSON API, on queues that the XML SDK uses too. */
class JsonMessagesIT {

    private static final String ORDERS = "/queues/orders/messages";
    private static final String HELLO_MD5 = "5D41402ABC4B2A76B9719D911017C592";

    @AutoClose
    private final CreatedAccount account = CreatedAccount.with("""
            mns:
              queues:
                - {name: orders, VisibilityTimeout: 600}
                - {name: ordered, QueueType: fifo}
              topics:
                - name: news
                  subscriptions:
                    - {name: all, Endpoint: 'acs:mns:::queues/ordered', NotifyContentFormat: SIMPLIFIED}
                    - {name: red, Endpoint: 'acs:mns:::queues/orders', NotifyContentFormat: SIMPLIFIED, FilterTag: red}
            """);

    private final SmqProxy smq = new SmqProxy(TestServer.shared().url(), account.tools.number, "any");
    private final CloudQueue orders = account.mns.getQueueRef("orders");

    @Test
    @Contract(
            value = {"J1", "J2", "J3"},
            evidence = Evidence.OBSERVED)
    void aMessageIsSentPeekedAtReceivedAndDeletedInJson() {
        JsonNode sent = smq.post(ORDERS, "{'MessageBody':'hello','Priority':3,'DelaySeconds':null,'Unknown':[1]}")
                .is(201);
        JsonNode peeked = smq.get(ORDERS + "?peekonly=true").is(200);
        JsonNode received = smq.get(ORDERS + "?waitseconds=1").is(200);

        String id = sent.required("MessageId").stringValue();
        long time = peeked.required("EnqueueTime").longValue();
        long receivedAt = received.required("FirstDequeueTime").longValue();
        String both = "'MessageId':'%s','MessageBodyMD5':'%s'".formatted(id, HELLO_MD5);
        assertThat(sent).isEqualTo(json("{" + both + "}"));
        both += ",'MessageBody':'hello','Priority':3,'EnqueueTime':" + time;
        assertThat(peeked).isEqualTo(json("{%s,'FirstDequeueTime':%d,'DequeueCount':0}".formatted(both, time)));
        assertThat(received)
                .isEqualTo(json("{%s,'FirstDequeueTime':%d,'DequeueCount':1,'NextVisibleTime':%d,'ReceiptHandle':'%s'}"
                        .formatted(both, receivedAt, receivedAt + 600_000, handle(received))));

        smq.send("DELETE", ORDERS + "?ReceiptHandle=" + encodedHandle(received), "")
                .is(204);
        assertThat(counts()).containsOnly(0L);
    }

    @Test
    @Contract(
            value = {"J2", "J3"},
            evidence = Evidence.OBSERVED)
    void batchesAreSentPeekedAtReceivedAndDeletedInJson() {
        JsonNode sent = smq.post(ORDERS, "{'Messages':[{'MessageBody':'hello'},{'MessageBody':'first','Priority':1}]}")
                .is(201);
        JsonNode peeked = smq.get(ORDERS + "?numOfMessages=1&peekonly=true").is(200);
        JsonNode received = smq.get(ORDERS + "?numOfMessages=16&waitseconds=1").is(200);

        assertThat(sent.propertyNames()).containsExactly("Messages");
        assertThat(sent.at("/Messages/0").propertyNames()).containsExactly("MessageId", "MessageBodyMD5");
        assertThat(each(peeked, "MessageBody")).containsExactly("first");
        assertThat(each(received, "MessageBody")).containsExactly("first", "hello");
        assertThat(each(received, "MessageId")).containsExactlyInAnyOrderElementsOf(each(sent, "MessageId"));

        smq.send("DELETE", ORDERS, handles(each(received, "ReceiptHandle"))).is(204);
        assertThat(counts()).containsOnly(0L);
    }

    @Test
    @Contract(value = "J2", evidence = Evidence.OBSERVED)
    void aVisibilityChangeInJsonReplacesTheHandleOfADelayedMessage() {
        JsonNode sent =
                smq.post(ORDERS, "{'MessageBody':'later','DelaySeconds':600}").is(201);
        assertThat(counts()).containsExactly(0L, 0L, 1L);

        JsonNode changed = smq.send(
                        "PUT", ORDERS + "?receiptHandle=" + encodedHandle(sent) + "&visibilityTimeout=900", "")
                .is(200);

        assertThat(changed.propertyNames()).containsExactly("ReceiptHandle", "NextVisibleTime");
        smq.send("DELETE", ORDERS, handles(List.of(handle(sent)))).refused(404, "MessageNotExist");
        smq.send("DELETE", ORDERS, handles(List.of(handle(changed)))).is(204);
    }

    @Test
    @Contract(
            value = {"J2", "J7"},
            evidence = Evidence.ASSUMED)
    void aMessageSentInJsonIsReceivedInXmlWithItsProperties() throws Exception {
        smq.post(ORDERS, """
                {'MessageBody':'<é€😀>\\r\\n','UserProperties':{
                  'color':{'DataType':'String','StringValue':'red'},
                  'icon':{'DataType':'binary','BinaryValue':'AAEC'}}}""").is(201);

        Message received = orders.popMessage();

        assertThat(received.getMessageBodyAsRawString()).isEqualTo("<é€😀>\r\n");
        assertThat(received.getUserProperties().get("color").getStringValue()).isEqualTo("red");
        assertThat(received.getUserProperties().get("icon").getBinaryValue()).containsExactly(0, 1, 2);
        smq.send("DELETE", ORDERS, handles(List.of(received.getReceiptHandle())))
                .is(204);
    }

    @Test
    @Contract(
            value = {"J2", "J7"},
            evidence = Evidence.ASSUMED)
    void aMessageSentInXmlEndsALongPollInJsonAndKeepsItsBase64() throws Exception {
        var poll = Background.call(() -> smq.get(ORDERS + "?waitseconds=30"));
        account.tools.awaitWaitingReceive(TestServer.shared());
        Message message = new Message("hello");
        message.setUserProperties(
                Map.of("amount", new MessagePropertyValue(42), "icon", new MessagePropertyValue(new byte[] {0, 1, 2})));

        orders.putMessage(message);

        JsonNode received = poll.join().is(200);
        assertThat(received.required("MessageBody").stringValue()).isEqualTo("aGVsbG8=");
        assertThat(received.required("UserProperties"))
                .isEqualTo(
                        json(
                                "{'amount':{'DataType':'NUMBER','StringValue':'42'},'icon':{'DataType':'BINARY','BinaryValue':'AAEC'}}"));
        orders.deleteMessage(handle(received));
        assertThat(counts()).containsOnly(0L);
    }

    @Test
    @Contract(
            value = {"J2", "J7"},
            evidence = Evidence.OBSERVED)
    void aMessagePublishedInJsonKeepsItsGroupAndIsFilteredByATagOfUpTo64Characters() {
        String publish =
                "{'MessageBody':'%s','MessageTag':'%s','MessageGroupId':'%1$s','MessageAttributes':{'Push':'{}'}}";

        JsonNode published = smq.post("/topics/news/messages", publish.formatted("hello", "red"))
                .is(201);
        smq.post("/topics/news/messages", publish.formatted("long", "x".repeat(64)))
                .is(201);
        smq.post("/topics/news/messages", publish.formatted("longer", "x".repeat(65)))
                .refused(400, "InvalidArgument");
        smq.post("/topics/news/messages", "{}").refused(400, "InvalidArgument");

        assertThat(published.propertyNames()).containsExactly("MessageId", "MessageBodyMD5");
        assertThat(each(smq.get(ORDERS + "?numOfMessages=16").is(200), "MessageBody"))
                .containsExactly("hello");
        assertThat(each(smq.get("/queues/ordered/messages?numOfMessages=16").is(200), "MessageGroupId"))
                .containsExactlyInAnyOrder("hello", "long");
    }

    @Test
    @Contract(
            value = {"J2", "J4", "J7"},
            evidence = Evidence.ASSUMED)
    void anInvalidJsonBodyIsRefusedWithItsReasonAndSendsNothing() {
        String property = "{'MessageBody':'x','UserProperties':{'%s':%s}}";
        Map.ofEntries(
                        Map.entry("", "must be a JSON object"),
                        Map.entry("[]", "must be a JSON object"),
                        Map.entry("{'MessageBody':", "not well-formed"),
                        Map.entry("{'MessageBody':'x'} {}", "not well-formed"),
                        Map.entry("<Message><MessageBody>x</MessageBody></Message>", "not well-formed"),
                        Map.entry("{'messageBody':'x'}", "MessageBody must not be empty"),
                        Map.entry("{'MessageBody':7}", "MessageBody must be a string"),
                        Map.entry("{'MessageBody':'\\u0000'}", "MessageBody has characters"),
                        Map.entry("{'MessageBody':'\\ud800'}", "MessageBody has characters"),
                        Map.entry("{'MessageBody':'" + "x".repeat(65_537) + "'}", "65536 bytes"),
                        Map.entry("{'MessageBody':'x','Priority':'1'}", "Priority must be an integer"),
                        Map.entry("{'MessageBody':'x','Priority':1.5}", "Priority must be an integer"),
                        Map.entry("{'MessageBody':'x','Priority':17}", "Priority should between 1 and 16"),
                        Map.entry("{'MessageBody':'x','Priority':0}", "Priority should between 1 and 16"),
                        Map.entry("{'MessageBody':'x','DelaySeconds':9999999999}", "DelaySeconds is out of range"),
                        Map.entry("{'MessageBody':'x','UserProperties':'{}'}", "UserProperties must be a JSON object"),
                        Map.entry(property.formatted("a", "null"), "a must be a JSON object"),
                        Map.entry(property.formatted("a", "{'StringValue':'x'}"), "needs a DataType"),
                        Map.entry(
                                property.formatted("a", "{'DataType':'BINARY','StringValue':'x'}"),
                                "needs a BinaryValue"),
                        Map.entry(property.formatted("a", "{'DataType':'DATE','StringValue':'x'}"), "must be STRING"),
                        Map.entry(
                                property.formatted("a b", "{'DataType':'STRING','StringValue':'x'}"),
                                "must consist of"),
                        Map.entry("{'Messages':{}}", "Messages must be an array"),
                        Map.entry("{'Messages':[]}", "1 to 16"),
                        Map.entry("{'Messages':[{'MessageBody':'x'},null]}", "An entry of Messages"),
                        Map.entry("{'Messages':[{'MessageBody':'x'},{'MessageBody':'\\u0007'}]}", "has characters"),
                        Map.entry("{'Messages':" + Collections.nCopies(17, "{'MessageBody':'x'}") + "}", "1 to 16"))
                .forEach((body, reason) -> assertThat(smq.post(ORDERS, body)
                                .refused(400, "InvalidArgument")
                                .path("Message")
                                .asString())
                        .as("%.100s", body)
                        .contains(reason));

        assertThat(counts()).containsOnly(0L);
    }

    @Test
    @Contract(value = "J4", evidence = Evidence.ASSUMED)
    void xmlApiErrorsAreReturnedInJson() {
        smq.get(ORDERS).refused(404, "MessageNotExist");
        smq.get(ORDERS + "?numOfMessages=17").refused(400, "InvalidArgument");
        smq.post("/queues/missing/messages", "{").refused(404, "QueueNotExist");
        smq.post("/topics/missing/messages", "{").refused(404, "TopicNotExist");
        smq.get("/queues/a_b/messages").refused(400, "InvalidQueueName");
        smq.post("/queues/ordered/messages", "{'MessageBody':'x'}").refused(400, "FifoMissingMessageGroupId");
        smq.send("PUT", ORDERS + "?receiptHandle=1-a", "").refused(400, "MissingVisibilityTimeout");
        smq.send("DELETE", ORDERS, "").refused(400, "MissingReceiptHandle");
        smq.send("DELETE", ORDERS, "{}").refused(400, "InvalidArgument");
        smq.send("DELETE", ORDERS + "?ReceiptHandle=garbage", "").refused(400, "ReceiptHandleError");
    }

    @Test
    @Contract(value = "J1", evidence = Evidence.ASSUMED)
    void onlyTheVersionSelectsTheJsonApiWhichHasNoQueueOperations() {
        smq.send("DELETE", "/queues/orders", "").refused(400, "InvalidRequestURL");
        smq.get("/queues").refused(400, "InvalidRequestURL");
        smq.send(smq.request("POST", "/prefix" + ORDERS, "{'MessageBody':'x'}", 0)
                        .setHeader("content-type", "text/xml"))
                .is(201);

        RawMns http = new RawMns(smq.url());
        http.send(smq.request("POST", "/json" + ORDERS, "{'MessageBody':'x'}", 0)
                        .setHeader("x-mns-version", "2015-06-06"))
                .refused(400, "MalformedXML");
        assertThat(counts()).containsExactly(1L, 0L, 0L);
    }

    @Test
    @Contract(value = "J4", evidence = Evidence.ASSUMED)
    void aJsonBatchThatPartlyFailsIsAnErrorThatListsItsEntries() {
        JsonNode sent = smq.post(
                        ORDERS,
                        "{'Messages':[{'MessageBody':'hello'},{},{'MessageBody':'x','UserProperties':{'a':{}}}]}")
                .refused(500, "InvalidArgument");
        String handle = handle(smq.get(ORDERS).is(200));
        JsonNode deleted =
                smq.send("DELETE", ORDERS, handles(List.of("garbage", handle))).refused(404, "ReceiptHandleError");

        assertThat(sent.at("/Messages/0/MessageBodyMD5").asString()).isEqualTo(HELLO_MD5);
        assertThat(each(sent, "ErrorCode")).containsExactly("InvalidArgument", "InvalidArgument");
        assertThat(deleted.required("Errors").findValuesAsString("ReceiptHandle"))
                .containsExactly("garbage");
        assertThat(counts()).containsOnly(0L);
    }

    @Test
    void faultsHitJsonRequestsAndTheJournalAndTheHistoryShowThem() {
        inject("{'action':'SendMessage','queue':'orders','error':'QpsLimitExceeded','times':1}");
        smq.post(ORDERS, "{'MessageBody':'refused'}").refused(400, "QpsLimitExceeded");
        inject("{'action':'SendMessage','error':'InternalError','entries':1,'times':1}");
        smq.post(ORDERS, "{'Messages':[{'MessageBody':'lost'},{'MessageBody':'kept'}]}")
                .refused(500, "InternalError");
        smq.send("DELETE", ORDERS, handles(List.of(handle(smq.get(ORDERS).is(200)))))
                .is(204);

        assertThat(account.tools.get("requests?queue=orders").at("/requests").valueStream())
                .extracting(request -> request.path("action").asString() + " "
                        + request.path("status").asInt() + " "
                        + request.path("outcome").asString())
                .containsExactly(
                        "SendMessage 400 failed",
                        "BatchSendMessage 500 failed",
                        "ReceiveMessage 200 succeeded",
                        "BatchDeleteMessage 204 succeeded");
        assertThat(account.tools
                        .get("events?queue=orders&body=kept")
                        .at("/events")
                        .valueStream())
                .extracting(event -> event.path("type").asString())
                .containsExactly("sent", "received", "deleted");
    }

    private void inject(String fault) {
        assertThat(account.tools.post("faults", json(fault).toString()).status())
                .isEqualTo(201);
    }

    private static String handle(JsonNode message) {
        return message.required("ReceiptHandle").stringValue();
    }

    private static String encodedHandle(JsonNode message) {
        return handle(message).replace("=", "%3D");
    }

    private static String handles(List<String> handles) {
        return "{'ReceiptHandles':['" + String.join("','", handles) + "']}";
    }

    /** The numbers of active, inactive and delayed messages. */
    private List<Long> counts() {
        QueueMeta meta = orders.getAttributes();
        return List.of(meta.getActiveMessages(), meta.getInactiveMessages(), meta.getDelayMessages());
    }
}
