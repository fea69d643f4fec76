package dev.polyqueue.junit;

import static dev.polyqueue.junit.TestTools.encode;
import static dev.polyqueue.junit.TestTools.with;

import com.grack.nanojson.JsonObject;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An account on a Polyqueue server, with tools that check what has happened in it, inject faults and move its clock.
 * Tests get it as a parameter; see {@link PolyqueueTest}. Thread-safe.
 *
 * <p>Checks see everything since the last reset, and never receive or change a message. They wait in real time, for
 * {@code POLYQUEUE_TIMEOUT} or else 10 seconds unless they are given a timeout. One that fails throws an
 * {@link AssertionError} that says what happened instead; so does one that names an unknown queue.
 *
 * <p>All methods throw {@link IllegalArgumentException} if the server refuses an argument, and
 * {@link IllegalStateException} if it cannot be reached.
 */
public final class Polyqueue {

    private static final System.Logger log = System.getLogger(Polyqueue.class.getName());
    private static final String DEFAULT_ACCOUNTS = "default";

    private final TestTools tools;
    private final JsonObject details;
    private final String resetTimeout;
    private @Nullable OciConfig ociConfig;

    Polyqueue(URI server, JsonObject details, String resetTimeout) {
        this.tools = new TestTools(server, details.getString("account"));
        this.details = details;
        this.resetTimeout = resetTimeout;
    }

    /**
     * Creates an account on a server that you have started, for use without {@link PolyqueueTest}. Call
     * {@link #deleteAccount} in the end.
     *
     * @param server such as {@code http://localhost:9324}, with {@code name:password@} if the server has logins
     */
    public static Polyqueue createAccount(URI server) {
        return createAccount(server, "");
    }

    /**
     * The same as {@link #createAccount(URI)}, with queues.
     *
     * @param queues the text of a queue file
     */
    public static Polyqueue createAccount(URI server, String queues) {
        return createAccount(server, queues, TestSettings.resetTimeout());
    }

    static Polyqueue createAccount(URI server, String queues, String resetTimeout) {
        return new Polyqueue(server, new TestTools(server, null).post("accounts", declaring(queues)), resetTimeout);
    }

    /** The default accounts, without what earlier tests have left in them. */
    static Polyqueue defaultAccounts(URI server, String queues, String resetTimeout) {
        JsonObject details =
                new TestTools(server, null).send("PUT", "accounts/" + DEFAULT_ACCOUNTS, Map.of(), declaring(queues));
        Polyqueue accounts = new Polyqueue(server, details, resetTimeout);
        accounts.reset(Duration.ZERO);
        return accounts;
    }

    private static Map<String, String> declaring(String queues) {
        return queues.isEmpty() ? Map.of() : Map.of("queues", queues);
    }

    /** Adds the queues of another queue file. */
    void declare(String queues) {
        tools.send("PUT", "accounts/" + account(), Map.of(), declaring(queues));
    }

    /** The account as the server has described it. */
    JsonObject details() {
        return details;
    }

    /** The endpoint for clients of all three APIs, without a slash at the end. */
    public URI endpoint() {
        return tools.server();
    }

    /** The twelve digits of the account, or {@code default} for the default accounts. */
    public String account() {
        return details.getString("account");
    }

    /** The region of the declared SQS queues, for which clients of SQS and SNS must sign. */
    public String region() {
        return details.getString("region");
    }

    /** The access key that selects this account in SQS, SNS and MNS. */
    public String accessKeyId() {
        return details.getString("accessKeyId");
    }

    /** The secret that goes with {@link #accessKeyId}. */
    public String secretAccessKey() {
        return details.getString("secretAccessKey");
    }

    /** The OCID of the tenancy that selects this account in OCI Queue. */
    public String tenancyId() {
        return details.getString("tenancyId");
    }

    /**
     * A configuration file for OCI's SDKs, whose profile {@code DEFAULT} has the tenancy and a generated key. It
     * exists as long as the account. Clients also need the {@link #endpoint}.
     */
    public synchronized Path ociConfigFile() {
        if (ociConfig == null) {
            ociConfig = OciConfig.write(tenancyId());
        }
        return ociConfig.file();
    }

    /**
     * The URL of an SQS queue.
     *
     * @throws IllegalArgumentException unless the account has exactly one with this name
     */
    public String queueUrl(String name) {
        return queue("SQS", name, "url");
    }

    /**
     * The OCID of an OCI queue.
     *
     * @throws IllegalArgumentException unless the account has exactly one with this display name
     */
    public String queueId(String name) {
        return queue("OCI", name, "id");
    }

    private String queue(String api, String name, String field) {
        List<JsonObject> queues = list(tools.get("accounts/" + account(), Map.of()), "queues", queue -> queue).stream()
                .filter(queue -> queue.isString(field))
                .toList();
        List<String> found = queues.stream()
                .filter(queue -> name.equals(queue.getString("name")))
                .map(queue -> queue.getString(field))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("Account %s has no %s queue %s. Its %s queues are %s"
                    .formatted(
                            account(),
                            api,
                            name,
                            api,
                            queues.stream()
                                    .map(queue -> queue.getString("name"))
                                    .toList()));
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException(
                    "Account %s has several %s queues %s: %s".formatted(account(), api, name, found));
        }
        return found.get(0);
    }

    /**
     * Waits until there are such events: at least one, unless they have another count.
     *
     * @return the events, the oldest first
     */
    public List<MessageEvent> expect(Events events) {
        return findEvents(check(events.parameters(), TestSettings.timeout()));
    }

    /** The same as {@link #expect(Events)}, with another timeout. */
    public List<MessageEvent> expect(Events events, Duration timeout) {
        return findEvents(check(events.parameters(), timeout));
    }

    /**
     * Waits until there are such requests: at least one, unless they have another count.
     *
     * @return the requests, the oldest first
     */
    public List<ApiRequest> expect(Requests requests) {
        return findRequests(check(requests.parameters(), TestSettings.timeout()));
    }

    /** The same as {@link #expect(Requests)}, with another timeout. */
    public List<ApiRequest> expect(Requests requests, Duration timeout) {
        return findRequests(check(requests.parameters(), timeout));
    }

    /** Checks that there is no such event once the application has nothing left to do; see {@link Events#exactly}. */
    public void expectNone(Events events) {
        refuse("expectNone", events.parameters(), "atLeast", "exactly");
        expect(events.exactly(0));
    }

    /** Checks that there is no such request once the application has nothing left to do. */
    public void expectNone(Requests requests) {
        refuse("expectNone", requests.parameters(), "atLeast", "exactly");
        expect(requests.exactly(0));
    }

    /** All events so far, the oldest first. */
    public List<MessageEvent> events() {
        return events(Events.anyEvent());
    }

    /** Such events so far, the oldest first. Does not wait. */
    public List<MessageEvent> events(Events events) {
        refuse("events", events.parameters(), "atLeast", "exactly", "settle");
        return findEvents(events.parameters());
    }

    /** All requests so far, the oldest first. */
    public List<ApiRequest> requests() {
        return requests(Requests.anyRequest());
    }

    /** Such requests so far, the oldest first. Does not wait. */
    public List<ApiRequest> requests(Requests requests) {
        refuse("requests", requests.parameters(), "atLeast", "exactly", "settle");
        return findRequests(requests.parameters());
    }

    private static Map<String, Object> check(Map<String, Object> parameters, Object timeout) {
        boolean counted = parameters.containsKey("atLeast") || parameters.containsKey("exactly");
        return with(counted ? parameters : with(parameters, "atLeast", 1), "wait", timeout);
    }

    private static void refuse(String method, Map<String, Object> parameters, String... names) {
        Stream.of(names).filter(parameters::containsKey).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException(name + "(...) has no effect in " + method + "(...). Use expect(...)");
        });
    }

    private List<MessageEvent> findEvents(Map<String, Object> parameters) {
        return list(tools.get("events", parameters), "events", MessageEvent::of);
    }

    private List<ApiRequest> findRequests(Map<String, Object> parameters) {
        return list(tools.get("requests", parameters), "requests", ApiRequest::of);
    }

    private static <T> List<T> list(JsonObject response, String field, Function<JsonObject, T> reader) {
        return response.getArray(field).stream()
                .map(JsonObject.class::cast)
                .map(reader)
                .toList();
    }

    /** Waits until no message of a queue is visible, delayed or in flight. */
    public void awaitIdle(String queue) {
        tools.get("queues/" + encode(queue) + "/idle", Map.of("wait", TestSettings.timeout()));
    }

    /** The same as {@link #awaitIdle(String)}, with another timeout. */
    public void awaitIdle(String queue, Duration timeout) {
        tools.get("queues/" + encode(queue) + "/idle", Map.of("wait", timeout));
    }

    /** Applies a fault to the next requests of the account. The test fails in the end if none was hit. */
    public Fault inject(FaultSpec fault) {
        return new Fault(tools, tools.post("faults", fault.fields()).getString("id"));
    }

    /**
     * Moves the clock of the account forward, and returns when everything that is due by then has happened. The timers
     * of the application do not move.
     */
    public void advance(Duration duration) {
        tools.post("clock/advance", Map.of("by", duration.toString()));
    }

    /**
     * Moves the clock past the visibility timeout after each delivery, until a message is dead-lettered. The consumer
     * has 1.5 seconds each time to delete the message.
     *
     * @throws AssertionError if the message is deleted, nobody receives it, or the queue has no dead-letter queue
     */
    public DeadLetter advanceUntilDeadLettered(String queue) {
        return advanceUntilDeadLettered(Map.of("queue", queue));
    }

    /** The same as {@link #advanceUntilDeadLettered(String)}, with another time for the consumer. */
    public DeadLetter advanceUntilDeadLettered(String queue, Duration processingTime) {
        return advanceUntilDeadLettered(Map.of("queue", queue, "processingTime", processingTime.toString()));
    }

    /** The same as {@link #advanceUntilDeadLettered(String)}, for the OCI consumer group with this display name. */
    public DeadLetter advanceUntilDeadLettered(String queue, String consumerGroup) {
        return advanceUntilDeadLettered(Map.of("queue", queue, "consumerGroup", consumerGroup));
    }

    /** The same as {@link #advanceUntilDeadLettered(String, String)}, with another time for the consumer. */
    public DeadLetter advanceUntilDeadLettered(String queue, String consumerGroup, Duration processingTime) {
        return advanceUntilDeadLettered(
                Map.of("queue", queue, "consumerGroup", consumerGroup, "processingTime", processingTime.toString()));
    }

    private DeadLetter advanceUntilDeadLettered(Map<String, String> fields) {
        JsonObject result =
                tools.post("clock/advance-until-dead-lettered", with(fields, "wait", TestSettings.timeout()));
        return new DeadLetter(result.getInt("deliveries"), MessageEvent.of(result.getObject("event")));
    }

    /** Stops the clock of the account. It can still be advanced. */
    public void freeze() {
        tools.post("clock/freeze", Map.of());
    }

    /** Lets the clock of the account continue from where it is. */
    public void resume() {
        tools.post("clock/resume", Map.of());
    }

    /** The time of the account. */
    public Instant now() {
        return Instant.parse(tools.get("clock", Map.of()).getString("now"));
    }

    /** Saves all queues and messages of the account, until the next reset. */
    public void snapshot(String name) {
        tools.post("snapshots/" + encode(name), Map.of());
    }

    /** Brings back the queues and messages of a snapshot. Clients stay connected. */
    public void restore(String name) {
        tools.post("snapshots/" + encode(name) + "/restore", Map.of());
    }

    /**
     * Ends all faults, waits until no message is in flight, removes all messages and snapshots, and returns the clock
     * to real time. Queues are kept. Later checks see nothing from before.
     *
     * @see PolyqueueTest#resetTimeout
     */
    public void reset() {
        int inFlight = reset(resetTimeout);
        if (inFlight > 0) {
            log.log(
                    Level.INFO,
                    "Polyqueue has reset account {0} after waiting {1}. Messages that were still in flight: {2}",
                    account(),
                    resetTimeout,
                    inFlight);
        }
    }

    /** The same as {@link #reset()}, with another limit for the wait. */
    public void reset(Duration timeout) {
        reset(timeout.toString());
    }

    private int reset(String timeout) {
        return tools.send("POST", "reset", Map.of("wait", timeout), Map.of()).getInt("inFlight");
    }

    /**
     * Deletes the account with everything in it; the default accounts are only reset. {@link PolyqueueTest} does this
     * for the accounts that it creates.
     */
    public void deleteAccount() {
        deleteOciConfig();
        if (account().equals(DEFAULT_ACCOUNTS)) {
            reset(Duration.ZERO);
        } else {
            tools.send("DELETE", "accounts/" + account(), Map.of(), Map.of());
        }
    }

    synchronized void deleteOciConfig() {
        if (ociConfig != null) {
            ociConfig.delete();
            ociConfig = null;
        }
    }

    void returnToRealTime() {
        tools.send("DELETE", "clock", Map.of(), Map.of());
    }

    /** @throws AssertionError if a fault has hit nothing */
    void verifyFaults() {
        tools.post("faults/verify", Map.of());
    }

    /** The latest events and requests, as text. */
    String report() {
        return tools.get("report", Map.of()).getString("message");
    }

    @Override
    public String toString() {
        return "Polyqueue account " + account() + " at " + endpoint();
    }
}
