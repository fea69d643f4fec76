package dev.polyqueue.api.oci.conformance;

import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestServer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An OCI FIFO queue, used over HTTP because Oracle's Java SDK has no FIFO fields yet. JSON may have single quotes. */
public record FifoQueue(TestServer server, String account, RawOci http, String id) {

    private static final AtomicLong ACCOUNTS = new AtomicLong(491_000_000_000L);

    /** A message as GetMessages returns it. */
    public record Received(long id, long sequence, String content, String channel, String receipt, int deliveryCount) {

        static Received of(JsonNode message) {
            return new Received(
                    message.get("id").longValue(),
                    message.get("sequenceNumber").longValue(),
                    message.get("content").stringValue(),
                    message.at("/metadata/channelId").stringValue(),
                    message.get("receipt").stringValue(),
                    message.get("deliveryCount").intValue());
        }
    }

    /**
     * Creates a queue named {@code orders} on the shared server, in an account of its own whose clock stands still.
     *
     * @param fields more fields of CreateQueue, such as {@code 'retentionInSeconds':10}
     */
    public static FifoQueue create(String... fields) {
        String account = newAccount();
        TestServer.shared().bean(ClockRegistry.class).freeze(account);
        return create(TestServer.shared(), account, fields);
    }

    public static FifoQueue create(TestServer server, String account, String... fields) {
        return create(server, account, http(server, account), fields);
    }

    /** Creates a queue on a server in another process, for which {@link #server} is null. */
    public static FifoQueue create(ServerProcess server, String... fields) {
        String account = newAccount();
        return create(null, account, http(server.url(), account), fields);
    }

    private static FifoQueue create(TestServer server, String account, RawOci http, String... fields) {
        String workRequest = http.post("/queues", creation("FIFO", fields)).accepted();
        String id = http.get("/workRequests/" + workRequest)
                .at("/resources/0/identifier")
                .stringValue();
        return new FifoQueue(server, account, http, id);
    }

    public static String newAccount() {
        return Long.toString(ACCOUNTS.incrementAndGet());
    }

    public static RawOci http(TestServer server, String account) {
        return http(server.url(), account);
    }

    private static RawOci http(String url, String account) {
        return new RawOci(url, Clients.caller(Tenancies.named(account)).getKeyId());
    }

    static String creation(String type, String... fields) {
        String more = Stream.of(fields).map(field -> "," + field).reduce("", String::concat);
        return json("{'displayName':'orders','compartmentId':'shop','queueType':'" + type + "'" + more + "}");
    }

    static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    /** The same queue through another server on the same database. */
    public FifoQueue on(TestServer other) {
        return new FifoQueue(other, account, http(other, account), id);
    }

    public FifoQueue deadLetters() {
        return new FifoQueue(server, account, http, id + "-dlq");
    }

    public String path() {
        return "/queues/" + id;
    }

    /** Puts messages whose content is also their deduplication ID, and returns the results. */
    public JsonNode put(String channel, String... contents) {
        List<?> entries = Stream.of(contents)
                .map(content -> Map.of(
                        "content",
                        content,
                        "messageDeduplicationId",
                        content,
                        "metadata",
                        Map.of("channelId", channel)))
                .toList();
        return http.post(path() + "/messages", JsonMapper.shared().writeValueAsString(Map.of("messages", entries)))
                .at("/messages");
    }

    public Answer putEntries(String... entries) {
        return http.post(path() + "/messages", json("{'messages':[" + String.join(",", entries) + "]}"));
    }

    /** @param query the parameters of GetMessages */
    public Answer request(String query) {
        return http.get(path() + "/messages?" + query);
    }

    /** Gets up to 20 messages of any channel, without waiting. */
    public List<Received> get() {
        return get(20);
    }

    public List<Received> get(int limit) {
        return received(request("timeoutInSeconds=0&limit=" + limit));
    }

    public List<Received> get(String channel) {
        return received(poll(channel, 0));
    }

    public Answer poll(String channel, int seconds) {
        return request("limit=20&timeoutInSeconds=" + seconds + "&channelFilter=" + encode(channel));
    }

    public static List<Received> received(Answer answer) {
        return answer.at("/messages").valueStream().map(Received::of).toList();
    }

    public static List<String> contents(List<Received> messages) {
        return messages.stream().map(Received::content).toList();
    }

    public void assertBusy(String channel) {
        poll(channel, 0).refused(409, "ChannelBusy");
    }

    /** Returns the status. */
    public int delete(Received message) {
        return http.delete(path() + "/messages/" + message.receipt()).status();
    }

    public Answer hide(Received message, int seconds) {
        return http.put(path() + "/messages/" + message.receipt(), "{\"visibilityInSeconds\":" + seconds + "}");
    }

    /** The visible messages and those in flight, and then the same for the dead letters. */
    public List<Integer> counts(String query) {
        JsonNode stats = http.get(path() + "/stats?" + query).at("");
        return Stream.of(
                        "/queue/visibleMessages",
                        "/queue/inFlightMessages",
                        "/dlq/visibleMessages",
                        "/dlq/inFlightMessages")
                .map(pointer -> stats.at(pointer).intValue())
                .toList();
    }

    public List<String> channels() {
        return http.get(path() + "/channels").texts("/items", "");
    }

    public void purge(String body) {
        http.post(path() + "/actions/purge", json(body)).accepted();
    }

    /** Moves the account's clock, without the cleanup that the test tools add. */
    public void pass(int seconds) {
        server.bean(ClockRegistry.class).advance(account, Duration.ofSeconds(seconds));
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
