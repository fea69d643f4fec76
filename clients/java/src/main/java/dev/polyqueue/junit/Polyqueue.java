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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An account on a Polyqueue server, with tools to check what happened in it, inject faults and move its clock. Tests
 * receive it as a parameter; see {@link PolyqueueTest}. Thread-safe.
 *
 * <p>A check is an assertion such as {@link #expect(Events)}. Checks see everything since the last reset, and never
 * receive or change a message. They wait in real time, by default for up to {@code POLYQUEUE_TIMEOUT} (10 seconds if
 * unset). A check that fails or names an unknown queue throws an {@link AssertionError} that explains what happened
 * instead.
 *
 * <p>All methods throw {@link IllegalArgumentException} if the server rejects an argument, and
 * {@link IllegalStateException} if it cannot be reached.
 */
public final class Polyqueue {

    private static final System.Logger log = System.getLogger(Polyqueue.class.getName());
    private static final String DEFAULT_ACCOUNTS = "default";

    private final TestTools tools;
    private final JsonObject details;
    private final String resetTimeout;
    private final Triggers triggers;
    private final AtomicBoolean isTearingDown = new AtomicBoolean();

    /** Whether the test has done anything that {@link #verifyFaults} could object to. */
    private volatile boolean needsVerifying;

    private volatile boolean isDeleted;
    private @Nullable OciConfig ociConfig;

    Polyqueue(URI server, JsonObject details, String resetTimeout) {
        this.tools = new TestTools(server, details.getString("account"));
        this.details = details;
        this.resetTimeout = resetTimeout;
        this.triggers = new Triggers(tools);
    }

    /**
     * Creates an account on a server that you have started, for use without {@link PolyqueueTest}. Call
     * {@link #deleteAccount} when you are done.
     *
     * @param server the server's URL, such as {@code http://localhost:9324}, with {@code name:password@} if the server
     *     requires a login
     */
    public static Polyqueue createAccount(URI server) {
        return createAccount(server, "");
    }

    /**
     * Like {@link #createAccount(URI)}, and also creates queues.
     *
     * @param queues the contents of a queue file, or of a CloudFormation or SAM template
     */
    public static Polyqueue createAccount(URI server, String queues) {
        return createAccount(server, queues, Map.of());
    }

    /** Like {@link #createAccount(URI, String)}, with values for a template's parameters and imports. */
    public static Polyqueue createAccount(URI server, String template, Map<String, String> parameters) {
        return createAccount(server, QueueFile.ofText(template, parameters), TestSettings.resetTimeout());
    }

    /**
     * Like {@link #createAccount(URI, String, Map)}, for an application with several files.
     *
     * @param files queue files, templates, or a {@code cdk.out} directory
     */
    public static Polyqueue createAccount(URI server, List<Path> files, Map<String, String> parameters) {
        List<String> names = files.stream().map(Path::toString).toList();
        return createAccount(
                server, QueueFile.read(names, QueueFile::readFile, parameters), TestSettings.resetTimeout());
    }

    static Polyqueue createAccount(URI server, QueueFile queues, String resetTimeout) {
        return new Polyqueue(
                server, queues.declare(new TestTools(server, null), "POST", "accounts?brief=true"), resetTimeout);
    }

    /**
     * Returns the default account of a server that you have started, and changes nothing in it. All credentials that do
     * not name an account select this one.
     *
     * @param server the server's URL, as for {@link #createAccount(URI)}
     */
    public static Polyqueue defaultAccount(URI server) {
        JsonObject details = new TestTools(server, null).get("accounts/" + DEFAULT_ACCOUNTS, Map.of());
        return new Polyqueue(server, details, TestSettings.resetTimeout());
    }

    /** Returns the default accounts, reset so that nothing remains from earlier tests. */
    static Polyqueue defaultAccounts(URI server, QueueFile queues, String resetTimeout) {
        JsonObject details = queues.declare(new TestTools(server, null), "PUT", "accounts/" + DEFAULT_ACCOUNTS);
        Polyqueue accounts = new Polyqueue(server, details, resetTimeout);
        accounts.reset(Duration.ZERO);
        return accounts;
    }

    /** Adds the queues of another queue file. */
    void declare(QueueFile queues) {
        queues.declare(tools, "PUT", "accounts/" + account());
    }

    /** The server's JSON description of the account. */
    JsonObject details() {
        return details;
    }

    /** The endpoint URL for SQS, SNS, OCI Queue and MNS clients, without a trailing slash. */
    public URI endpoint() {
        return tools.server();
    }

    /** The twelve-digit account ID, or {@code default} for the default accounts. */
    public String account() {
        return details.getString("account");
    }

    /** The region of the declared SQS queues. SQS and SNS clients must use it. */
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
     * The path to an OCI SDK configuration file whose {@code DEFAULT} profile contains the tenancy and a generated key.
     * You must also set each client's {@link #endpoint}. The file is deleted along with the account.
     */
    public synchronized Path ociConfigFile() {
        if (ociConfig == null) {
            ociConfig = OciConfig.write(tools.get("accounts/" + account() + "/oci-config", Map.of()));
        }
        return ociConfig.file();
    }

    /**
     * The URL of an SQS queue.
     *
     * @param name the queue's name, or its logical ID in a template
     * @throws IllegalArgumentException unless the account has exactly one SQS queue with this name
     */
    public String queueUrl(String name) {
        return address(Map.of("sqsQueue", name));
    }

    /**
     * The ARN of an SNS or MNS topic.
     *
     * @param name the topic's name, or its logical ID in a template
     * @throws IllegalArgumentException unless the account has exactly one topic with this name
     */
    public String topicArn(String name) {
        return address(Map.of("topic", name));
    }

    /**
     * The environment variables that a template gives a function, with references resolved for this account. Java
     * cannot set variables, so pass them to your handler: {@code new Billing(polyqueue.environment("Billing"))}.
     *
     * @param function the function's logical ID or name
     * @return a read-only map. If a variable has no value, such as an import that no {@linkplain
     *     PolyqueueTest#parameters parameter} supplies, {@code get} throws {@link IllegalStateException}, and a
     *     copy of the map leaves it out
     * @throws AssertionError if no template has this function
     */
    public Map<String, String> environment(String function) {
        JsonObject found = tools.get("functions/" + encode(function) + "/environment", Map.of());
        if (found.isString("note")) {
            QueueFile.printOnce("Polyqueue: " + found.getString("note"));
        }
        return new FunctionEnvironment(found);
    }

    /**
     * The OCID of an OCI queue.
     *
     * @throws IllegalArgumentException unless the account has exactly one OCI queue with this display name
     */
    public String queueId(String name) {
        return address(Map.of("ociQueue", name));
    }

    /**
     * The OCID of an OCI queue's consumer group.
     *
     * @param name the group's display name, or {@code primary}
     * @throws IllegalArgumentException unless exactly one queue and one of its groups have these display names
     */
    public String consumerGroupId(String queue, String name) {
        return address(Map.of("ociQueue", queue, "consumerGroup", name));
    }

    private String address(Map<String, String> names) {
        return tools.get("address", names).getString("address");
    }

    /**
     * Waits for matching events: at least one, unless {@link Events#atLeast} or {@link Events#exactly} is set.
     *
     * @return the matching events, oldest first
     */
    public List<MessageEvent> expect(Events events) {
        return findEvents(check(events.parameters(), TestSettings.timeout()));
    }

    /** Like {@link #expect(Events)}, with a custom timeout. */
    public List<MessageEvent> expect(Events events, Duration timeout) {
        return findEvents(check(events.parameters(), timeout));
    }

    /**
     * Waits for matching requests: at least one, unless {@link Requests#atLeast} or {@link Requests#exactly} is set.
     *
     * @return the matching requests, oldest first
     */
    public List<ApiRequest> expect(Requests requests) {
        return findRequests(check(requests.parameters(), TestSettings.timeout()));
    }

    /** Like {@link #expect(Requests)}, with a custom timeout. */
    public List<ApiRequest> expect(Requests requests, Duration timeout) {
        return findRequests(check(requests.parameters(), timeout));
    }

    /**
     * Waits for the application to finish processing its messages, then checks that no event matches. Unless you set
     * {@link Events#allowPending}, the check also fails if messages are still unfinished after {@link Events#settle},
     * if no consumer polls the account in time, or if a function that could cause the event has not run. Unless you set
     * {@link Events#allowNearMiss}, it fails if a message only just misses the criteria.
     */
    public void expectNone(Events events) {
        refuse("expectNone", events.parameters(), "atLeast", "exactly");
        expect(events.exactly(0));
    }

    /** Like {@link #expectNone(Events)}, for requests. */
    public void expectNone(Requests requests) {
        refuse("expectNone", requests.parameters(), "atLeast", "exactly");
        expect(requests.exactly(0));
    }

    /** All events so far, oldest first. */
    public List<MessageEvent> events() {
        return events(Events.anyEvent());
    }

    /** The matching events so far, oldest first. Does not wait. */
    public List<MessageEvent> events(Events events) {
        refuse("events", events.parameters(), "atLeast", "exactly", "settle");
        return findEvents(events.parameters());
    }

    /** All requests so far, oldest first. */
    public List<ApiRequest> requests() {
        return requests(Requests.anyRequest());
    }

    /** The matching requests so far, oldest first. Does not wait. */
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

    /**
     * Waits until the queue has no visible, delayed or in-flight messages. Once any of an OCI queue's consumer groups
     * has been polled, groups that were never polled are ignored. The test reports a {@linkplain #warnings warning} if
     * no message ever reaches the queue, or if the queue has dead letters that it never checks.
     */
    public void awaitIdle(String queue) {
        awaitIdle(queue, Map.of("wait", TestSettings.timeout()));
    }

    /** Like {@link #awaitIdle(String)}, with a custom timeout. */
    public void awaitIdle(String queue, Duration timeout) {
        awaitIdle(queue, Map.of("wait", timeout));
    }

    /** Like {@link #awaitIdle(String)}, for the OCI consumer group with this display name or OCID. */
    public void awaitIdle(String queue, String consumerGroup) {
        awaitIdle(queue, Map.of("consumerGroup", consumerGroup, "wait", TestSettings.timeout()));
    }

    /** Like {@link #awaitIdle(String, String)}, with a custom timeout. */
    public void awaitIdle(String queue, String consumerGroup, Duration timeout) {
        awaitIdle(queue, Map.of("consumerGroup", consumerGroup, "wait", timeout));
    }

    private void awaitIdle(String queue, Map<String, Object> parameters) {
        tools.get("queues/" + encode(queue) + "/idle", parameters);
    }

    /**
     * Invokes a Lambda handler with messages from an SQS queue, like an event source mapping:
     * {@code trigger("orders", handler(new Billing()).batchSize(5))}.
     *
     * <p>Instead of a queue, you can name a template's function: {@code trigger("Billing", handler(new Billing()))}.
     * The handler then gets that function's SQS and SNS events with the template's settings, so only
     * {@link TriggerSpec#concurrency} can be set. SNS events need a {@link TriggerSpec#streamHandler}. A handler that
     * outlasts the function's {@code Timeout} is not cut off, but causes a {@linkplain #warnings warning}.
     *
     * <p>The trigger stops when the test ends or you call {@link #reset}. If you attach it for a whole class, such as
     * in a {@code @BeforeAll} method, it lasts as long as that class.
     *
     * <p>The handler runs on threads in this JVM. Anything it throws, even a failed assertion, fails the batch rather
     * than the test, and appears as the reason in {@link Events#invokeFailed} events.
     *
     * @throws AssertionError if the server cannot reach this JVM, for example from a container or another machine
     */
    public Trigger trigger(String queueOrFunction, TriggerSpec trigger) {
        return triggers.attach(queueOrFunction, trigger);
    }

    Triggers triggers() {
        return triggers;
    }

    /** Applies a fault to the account's next matching requests. The test fails if the fault never hits a request. */
    public Fault inject(FaultSpec fault) {
        needsVerifying = true;
        return new Fault(tools, tools.post("faults", fault.fields()).getString("id"));
    }

    /**
     * Moves the account's clock forward, and returns after everything that was due by the new time has happened. The
     * application's own timers are not affected.
     */
    public void advance(Duration duration) {
        tools.post("clock/advance", Map.of("by", duration.toString()));
    }

    /**
     * Moves the clock past the visibility timeout after each delivery, until a message is dead-lettered. After each
     * delivery, the consumer has 1.5 seconds of real time to delete the message. If it does so later, the test fails,
     * unless it expects that {@link Events#lateDelete} event.
     *
     * @throws AssertionError if the message is deleted, no consumer receives it, or the queue has no dead-letter queue
     */
    public DeadLetter advanceUntilDeadLettered(String queue) {
        return advanceUntilDeadLettered(Map.of("queue", queue));
    }

    /** Like {@link #advanceUntilDeadLettered(String)}, with a custom processing time for the consumer. */
    public DeadLetter advanceUntilDeadLettered(String queue, Duration processingTime) {
        return advanceUntilDeadLettered(Map.of("queue", queue, "processingTime", processingTime.toString()));
    }

    /** Like {@link #advanceUntilDeadLettered(String)}, for the OCI consumer group with this display name or OCID. */
    public DeadLetter advanceUntilDeadLettered(String queue, String consumerGroup) {
        return advanceUntilDeadLettered(Map.of("queue", queue, "consumerGroup", consumerGroup));
    }

    /** Like {@link #advanceUntilDeadLettered(String, String)}, with a custom processing time for the consumer. */
    public DeadLetter advanceUntilDeadLettered(String queue, String consumerGroup, Duration processingTime) {
        return advanceUntilDeadLettered(
                Map.of("queue", queue, "consumerGroup", consumerGroup, "processingTime", processingTime.toString()));
    }

    private DeadLetter advanceUntilDeadLettered(Map<String, String> fields) {
        needsVerifying = true;
        JsonObject result =
                tools.post("clock/advance-until-dead-lettered", with(fields, "wait", TestSettings.timeout()));
        return new DeadLetter(result.getInt("deliveries"), MessageEvent.of(result.getObject("event")));
    }

    /** Stops the account's clock. You can still advance it. */
    public void freeze() {
        tools.post("clock/freeze", Map.of());
    }

    /** Restarts the account's clock from its current time. */
    public void resume() {
        tools.post("clock/resume", Map.of());
    }

    /** The current time on the account's clock. */
    public Instant now() {
        return Instant.parse(tools.get("clock", Map.of()).getString("now"));
    }

    /**
     * The warnings about the account and its handlers since the last reset, such as a delivery that AWS would reject.
     * {@link PolyqueueTest} prints them after each test.
     */
    public List<String> warnings() {
        return withHandlerWarnings(tools.get("warnings", Map.of()));
    }

    private List<String> withHandlerWarnings(JsonObject response) {
        return Stream.concat(response.getArray("warnings").stream(), triggers.warnings())
                .map(String::valueOf)
                .toList();
    }

    /**
     * Removes all faults, waits for in-flight messages, removes all messages, and sets the clock to real
     * time. Keeps the queues and stops the test's triggers. Later checks see nothing from before the reset.
     *
     * @see PolyqueueTest#resetTimeout
     */
    public void reset() {
        logInFlight(reset(resetTimeout));
    }

    private void logInFlight(int inFlight) {
        if (inFlight > 0) {
            log.log(
                    Level.INFO,
                    "Polyqueue reset account {0} after waiting {1}. Messages still in flight: {2}",
                    account(),
                    resetTimeout,
                    inFlight);
        }
    }

    /** Like {@link #reset()}, with a custom timeout for in-flight messages. */
    public void reset(Duration timeout) {
        reset(timeout.toString());
    }

    private int reset(String timeout) {
        triggers.beforeReset();
        JsonObject result = tools.send("POST", "reset", Map.of("wait", timeout), Map.of());
        afterReset();
        return result.getInt("inFlight");
    }

    private void afterReset() {
        isTearingDown.set(false);
        needsVerifying = false;
        triggers.afterReset();
    }

    /** Makes the server end long polls, so that consumers can stop. A failure must not keep them from being stopped. */
    void beginTeardown() {
        try {
            if (!isTearingDown.getAndSet(true)) {
                tools.post("teardown", Map.of());
            }
        } catch (RuntimeException e) {
            log.log(Level.DEBUG, "Cannot end long polls early, so they will time out", e);
        }
    }

    /** Lets long polls wait in full again, as a reset does. */
    void endTeardown() {
        if (isTearingDown.getAndSet(false)) {
            tools.send("DELETE", "teardown", Map.of(), Map.of());
        }
    }

    /**
     * Verifies the faults, passes on the warnings, and resets or deletes the account, all with one request.
     *
     * @throws AssertionError like {@link #verifyFaults}
     */
    void finishTest(boolean verify, boolean delete, Consumer<String> warn) {
        JsonObject result;
        try {
            result = tools.send(
                    "POST", "finish", Map.of("verify", verify, "delete", delete, "wait", resetTimeout), Map.of());
        } finally {
            triggers.forgetThoseOfTest();
        }
        isDeleted = delete;
        withHandlerWarnings(result).forEach(warn);
        logInFlight(result.getInt("inFlight"));
        afterReset();
        if (result.isString("failure")) {
            throw new CheckFailedError(result.getString("failure"));
        }
    }

    /**
     * Deletes the account and everything in it. The default accounts are reset instead. {@link PolyqueueTest} does this
     * for the accounts that it creates.
     */
    public void deleteAccount() {
        deleteOciConfig();
        triggers.closeAll();
        if (account().equals(DEFAULT_ACCOUNTS)) {
            reset(Duration.ZERO);
        } else if (!isDeleted) {
            tools.send("DELETE", "accounts/" + account(), Map.of(), Map.of());
        }
    }

    /** Deletes the {@link #ociConfigFile} and its key, if they were written, and keeps the account. */
    public synchronized void deleteOciConfig() {
        if (ociConfig != null) {
            ociConfig.delete();
            ociConfig = null;
        }
    }

    /** @throws AssertionError if a fault has hit no request, or a consumer has accepted a dead letter too late */
    void verifyFaults() {
        if (needsVerifying) {
            tools.post("faults/verify", Map.of());
        }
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
