package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A copy of a message equals the original, or the response says what differs. */
class FaithfulCopyIT {

    private static final String TEXT = "{\"id\": 1, \"name\": \"Zoë €\"}\r\n";
    private static final String TRACE = "Root=1-5759e988-bd862e3fe1be46a994272793";
    private static final Map<QueueAttributeName, String> FIFO =
            Map.of(QueueAttributeName.FIFO_QUEUE, "true", QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true");

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final String from = client.createQueue("from");
    private final String to = client.createQueue("to");

    private String export(String path) {
        return client.change("GET", path, "").body();
    }

    private JsonNode load(String path, String file) {
        return load(path, file.getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode load(String path, byte[] file) {
        String account =
                path.contains("account=") ? "" : (path.contains("?") ? "&" : "?") + "account=" + client.account;
        return JsonMapper.shared()
                .readTree(Http.send(Http.request(TestServer.shared().url() + "/_polyqueue/queues" + path + account)
                                .header("Content-Type", "application/x-ndjson")
                                .POST(BodyPublishers.ofByteArray(file)))
                        .body());
    }

    private static String in(TestQueue mns, String route) {
        return "/" + mns.name() + route + "?api=MNS&account=" + Mns.ACCOUNT;
    }

    private List<Message> receive(String queue) {
        return client.sqs
                .receiveMessage(request -> request.queueUrl(queue)
                        .maxNumberOfMessages(10)
                        .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                .messages();
    }

    private void post(String path, String json) {
        HttpResponse<String> response = client.change("POST", path, json);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    @Test
    void withConvertedBodiesEachSdkReadsWhatTheOtherSent() {
        TestQueue mns = Mns.shared().queue();
        client.send(from, TEXT);
        load(in(mns, "/import") + "&convertBodies=true", export("/from/export"));
        String file = export(in(mns, "/export"));
        load("/to/import?convertBodies=true", file);
        TestQueue copy = Mns.shared().queue();
        load(in(copy, "/import"), file);

        assertThat(mns.one().getMessageBody()).isEqualTo(TEXT);
        assertThat(copy.one().getMessageBody()).isEqualTo(TEXT);
        assertThat(receive(to)).extracting(Message::body).containsExactly(TEXT);
    }

    @Test
    void aBodyIsKeptIfItIsRawOrComesFromAnOlderFileOrTheUserSaysSo() {
        TestQueue mns = Mns.shared().queue();
        client.send(from, "plain");
        load(in(mns, "/import") + "&convertBodies=false", export("/from/export"));
        JsonNode done = load("/to/import?convertBodies=true", export(in(mns, "/export")));
        load(
                "/to/import",
                "{\"id\":\"1\",\"state\":\"delayed\",\"body\":\"SGVsbG8=\",\"priority\":8,\"systemAttributes\":{}}");

        assertThat(done.findValuesAsString("kind")).containsExactly("bodyNotDecoded");
        assertThat(mns.one().getMessageBodyAsRawString()).isEqualTo("plain");
        assertThat(receive(to)).extracting(Message::body).containsExactlyInAnyOrder("plain", "SGVsbG8=");
    }

    @Test
    void tickedFifoMessagesAreExportedInQueueOrder() {
        client.createQueue("a.fifo", FIFO);
        String copy = client.createQueue("b.fifo", FIFO);
        Stream.of("1", "2", "3")
                .forEach(body -> post("/a.fifo/messages", "{'body':'" + body + "','messageGroup':'g'}"));
        List<String> keys = client.listed("key", "/a.fifo/messages");

        load(
                "/b.fifo/import",
                export("/a.fifo/export?messages=" + String.join(",", keys.get(2), keys.get(0), keys.get(1))));

        assertThat(receive(copy)).extracting(Message::body).containsExactly("1", "2", "3");
        assertThat(export("/a.fifo/export?messages=" + String.join(",", keys.get(0), keys.get(0), keys.get(1))))
                .hasLineCount(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'deduplicationId':'reused'"})
    void equalFifoMessagesSurviveAndASecondImportAddsNothing(String deduplicationId) {
        client.createQueue("a.fifo", FIFO);
        client.createQueue("b.fifo", FIFO);
        for (int i = 0; i < 3; i++) {
            post("/a.fifo/messages", "{'body':'same','messageGroup':'g'" + deduplicationId + "}");
            client.clock("advance", "{\"by\":\"6m\"}");
        }
        String file = export("/a.fifo/export");

        assertThat(load("/b.fifo/import", file).at("/sent").intValue()).isEqualTo(3);
        assertThat(load("/b.fifo/import", file).at("/sent").intValue()).isZero();
        assertThat(file.contains("reused")).isEqualTo(!deduplicationId.isEmpty());
    }

    @Test
    void aStandardQueueIsImportedIntoAFifoQueueInOrderOfSending() {
        String fifo = client.createQueue("b.fifo", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
        client.send(from, "1", "2", "2", "3");
        client.sqs.receiveMessage(request -> request.queueUrl(from));

        JsonNode done = load("/b.fifo/import?messageGroup=g", export("/from/export"));

        assertThat(receive(fifo)).extracting(Message::body).containsExactly("1", "2", "2", "3");
        assertThat(done.at("/differences").toString())
                .isEqualTo("[{\"kind\":\"receiveCount\",\"text\":\"Receive count reset\",\"messages\":1}]");
    }

    @Test
    void aMessageGroupBecomesAChannelAndBack() {
        client.createQueue("a.fifo", FIFO);
        client.createQueue("b.fifo", FIFO);
        post("?api=OCI", "{'displayName':'oci','compartmentId':'shop','queueType':'FIFO'}");
        post("/a.fifo/messages", "{'body':'1','messageGroup':'g'}");

        assertThat(load("/oci/import", export("/a.fifo/export")).at("/leftOut")).isEmpty();
        load("/b.fifo/import", export("/oci/export"));
        JsonNode odd = load("/to/import", "{\"api\":\"OCI\",\"body\":\"1\",\"channel\":\"not for SQS\"}");

        assertThat(client.listed("channel", "/oci/messages")).containsExactly("g");
        assertThat(client.listed("messageGroup", "/b.fifo/messages")).containsExactly("g");
        assertThat(odd.at("/leftOut/0").stringValue()).isEqualTo("channel");
    }

    @Test
    void whatOnlyTheSourceApiAllowsLeavesNoGapInAGroup() {
        String fifo = client.createQueue("b.fifo", FIFO);
        post("?api=OCI", "{'displayName':'oci','compartmentId':'shop','queueType':'FIFO'}");
        String line = "{'body':'%s','channel':'%s','deduplicationId':'no. %1$s','attributes':[%s]}";
        post("/oci/messages", line.formatted(1, "order 42", "{'name':'note','value':''},{'name':'a','value':'b'}"));
        post("/oci/messages", line.formatted(2, "order 42", "{'name':'paid by','value':'card'}"));
        post("/oci/messages", line.formatted(3, "order+42", ""));

        JsonNode done = load("/b.fifo/import", export("/oci/export"));

        assertThat(done.at("/refusals")).isEmpty();
        assertThat(done.findValuesAsString("kind"))
                .containsExactly("emptyAttribute", "attributeRenamed", "groupRenamed");
        List<Message> received = client.receive(fifo, 10).stream()
                .sorted(Comparator.comparing(Message::body))
                .toList();
        assertThat(received)
                .extracting(message -> message.attributes().get(MessageSystemAttributeName.MESSAGE_GROUP_ID))
                .containsExactly("order_42-59096d5a", "order_42-59096d5a", "order+42");
        assertThat(received.get(0).messageAttributes()).containsOnlyKeys("a");
        assertThat(received.get(1).messageAttributes()).containsOnlyKeys("paid_by-6e9091f1");
    }

    @Test
    void aNameIsReplacedOnlyInAnExportAndOnlyIfTheQueueRefusesIt() {
        client.createQueue("b.fifo", FIFO);
        post("?api=OCI", "{'displayName':'oci','compartmentId':'shop','queueType':'FIFO'}");
        String line = "{\"api\":\"SQS\",\"id\":\"1\",\"body\":\"1\",\"messageGroup\":\"%s\"}\n";

        load("/oci/import", line.formatted("g".repeat(100) + "1") + line.formatted("g".repeat(100) + "2"));
        JsonNode written = load("/b.fifo/import", "{\"body\":\"1\",\"messageGroup\":\"order 42\"}");

        assertThat(client.listed("channel", "/oci/messages")).hasSize(2).doesNotHaveDuplicates();
        assertThat(written.at("/detail").asString()).contains("refuses 1 of 1", "MessageGroupId");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"api\":\"MNS\"", "\"id\":\"1\""})
    void anExportedValueThatDoesNotSuitItsTypeBecomesText(String exported) {
        TestQueue mns = Mns.shared().queue();
        String rest = """
                "body":"SGk=","attributes":[{"name":"a","type":"NUMBER","value":"1,5"},\
                {"name":"b","type":"NUMBER","value":"1.5"}]}""";

        String path = in(mns, "/import") + "&convertBodies=false";
        JsonNode done = load(path, "{" + exported + "," + rest);

        assertThat(done.findValuesAsString("kind")).containsExactly("attributeType");
        assertThat(load(path, "{" + rest).at("/detail").asString()).contains("must be a number");
        JsonNode copy = JsonMapper.shared().readTree(export(in(mns, "/export"))).get("attributes");
        assertThat(copy.findValuesAsString("type")).containsExactly("STRING", "NUMBER");
        assertThat(copy.findValuesAsString("value")).containsExactly("1,5", "1.5");
    }

    @Test
    void aMessageKeepsItsRemainingDelay() {
        client.clock("freeze", "{}");
        client.createQueue("slow", Map.of(QueueAttributeName.DELAY_SECONDS, "900"));
        post("/from/messages", "{'body':'later','delay':600}");
        post("/from/messages", "{'body':'now'}");
        client.clock("advance", "{\"by\":\"100s\"}");

        assertThat(load("/slow/import", export("/from/export")).at("/differences"))
                .isEmpty();

        assertThat(client.listed("body", "/slow/messages?state=visible")).containsExactly("now");
        assertThat(client.listed("visibleAt", "/slow/messages?state=delayed"))
                .isEqualTo(client.listed("visibleAt", "/from/messages?state=delayed"));
    }

    @Test
    void whatCannotBeKeptIsReported() {
        post("?api=OCI", "{'displayName':'oci','compartmentId':'shop'}");
        String line = """
                {"api":"MNS","body":"SGk=","delay":7200,"deadLetterSource":"jobs","receiveCount":2,\
                "attributes":[{"name":"a","type":"BINARY","value":"AAE="}],"systemAttributes":{"baggage":"a=b"}}""";

        assertThat(load("/to/import?convertBodies=true", line).findValuesAsString("kind"))
                .containsExactly("receiveCount", "deadLetterSource", "traceContext", "delayShortened");
        JsonNode done = load("/oci/import?convertBodies=true", line);
        assertThat(done.findValuesAsString("kind"))
                .containsExactly("receiveCount", "deadLetterSource", "attributeType", "traceContext");
        assertThat(done.at("/leftOut/0").stringValue()).isEqualTo("delay");
        TestQueue mns = Mns.shared().queue();
        assertThat(load(in(mns, "/import"), line).findValuesAsString("kind"))
                .containsExactly("receiveCount", "deadLetterSource");
        assertThat(export(in(mns, "/export"))).contains("a=b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileIsReadByItsByteOrderMark(String encoding) {
        load("/to/import", "\uFEFF{\"body\":\"Zoë paid 5 €\"}\r\n".getBytes(Charset.forName(encoding)));

        assertThat(receive(to)).extracting(Message::body).containsExactly("Zoë paid 5 €");
    }

    @Test
    void aFileInAnotherEncodingOrAboveTheLimitIsRefusedWithAdvice() {
        assertThat(load("/to/import", "{\"body\":\"Zoë\"}".getBytes(Charset.forName("windows-1252")))
                        .toString())
                .contains("Windows-1252");
        assertThat(load("/to/import", new byte[17 << 20]).toString()).contains("16 MiB", "import command");
        assertThat(receive(to)).isEmpty();
    }

    @Test
    void aDeletedMessageStillShowsItsTraceHeader() {
        post("/from/messages", "{'body':'gone','systemAttributes':{'AWSTraceHeader':'" + TRACE + "'}}");
        String key = client.listed("key", "/from/messages").getFirst();
        client.change("POST", "/from/actions", "{'action':'delete','messages':['" + key + "']}");

        assertThat(client.get("/from/messages/" + key).at("/state").stringValue())
                .isEqualTo("gone");
        assertThat(client.get("/from/messages/" + key)
                        .at("/systemAttributes/AWSTraceHeader")
                        .asString(""))
                .isEqualTo(TRACE);
    }

    @Test
    void anImportAndAReplacementKeepTheTraceHeader() {
        post("/from/messages", "{'body':'wrong','systemAttributes':{'AWSTraceHeader':'" + TRACE + "','SenderId':'1'}}");
        post("/from/messages/" + client.listed("key", "/from/messages").get(0) + "/replace", "{'body':'right'}");

        load("/to/import", export("/from/export"));

        assertThat(receive(to).get(0).attributesAsStrings())
                .containsEntry("AWSTraceHeader", TRACE)
                .doesNotContainEntry("SenderId", "1");
    }

    @ParameterizedTest
    @CsvSource({"from,messageGroup", "oci,channel"})
    void aMessageThatIsGoneStillHasItsAttributes(String queue, String groupField) {
        post("?api=OCI", "{'displayName':'oci','compartmentId':'shop'}");
        post(
                "/" + queue + "/messages",
                "{'body':'b','" + groupField + "':'g','attributes':[{'name':'color','value':'red'}]}");
        String key = client.listed("key", "/" + queue + "/messages").get(0);
        client.change("POST", "/" + queue + "/actions", "{'action':'delete','messages':['" + key + "']}");

        JsonNode gone = await().until(() -> client.get("/" + queue + "/messages/" + key), found -> found.has("body"));

        assertThat(gone.at("/state").stringValue()).isEqualTo("gone");
        assertThat(gone.at("/attributes/0/value").asString("")).isEqualTo("red");
        assertThat(gone.path(groupField).asString("")).isEqualTo("g");
    }
}
