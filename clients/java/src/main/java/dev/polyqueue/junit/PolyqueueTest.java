package dev.polyqueue.junit;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * The account of one test, with tools that move its time, inject faults and check what happened to its messages. No check
 * receives or changes a message. A check that fails throws an {@link AssertionError} that says what happened instead.
 *
 * <p>All methods throw {@link IllegalArgumentException} if the server refuses an argument, and {@link IllegalStateException}
 * if it cannot be reached.
 */
public final class PolyqueueTest {

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration SURPRISE_WAIT = Duration.ofMillis(200);
    private static final int MAX_PRINTED = 50;

    private static final String BEFORE = "before-test";

    private final TestTools tools;
    private final boolean shared;

    /** The cursor of the last event before the test. */
    private final String start;

    /** Calls that have no effect yet, with the errors to throw if they never get one. */
    private final Map<Object, AssertionError> unfinished = new ConcurrentHashMap<>();

    /** Faults by ID, with the errors to throw if they hit no request. */
    private final Map<String, AssertionError> faults = new ConcurrentHashMap<>();

    /** @param shared whether the account has contents to keep, and events that the test must not see */
    PolyqueueTest(TestTools tools, boolean shared) {
        this.tools = tools;
        this.shared = shared;
        if (shared) {
            snapshot(BEFORE);
            this.start = tools.get("events", Map.of("messageId", "none"))
                    .required("cursor")
                    .asText();
        } else {
            this.start = "0";
        }
    }

    /** The endpoint for clients. */
    public URI endpoint() {
        return tools.server();
    }

    /** A region for clients. Any other will do. */
    public String region() {
        return "us-east-1";
    }

    /** The access key for clients, which selects the account of this test. */
    public String accessKey() {
        return tools.account();
    }

    /** A secret key for clients. Any other will do. */
    public String secretKey() {
        return "secret";
    }

    /** Moves the time of the account forward. Returns when everything that is due by then has happened. */
    public void advance(Duration duration) {
        tools.post("clock/advance", Map.of("by", duration.toString()));
    }

    /** Stops the time of the account. It can still be advanced. */
    public void freeze() {
        tools.post("clock/freeze", Map.of());
    }

    /** Lets the time of the account go on from where it is. */
    public void resume() {
        tools.post("clock/resume", Map.of());
    }

    /** The time of the account. */
    public Instant now() {
        return Instant.parse(tools.get("clock", Map.of()).required("now").asText());
    }

    /**
     * Answers requests with an error: {@code AccessDenied} of SQS, which clients do not retry by themselves, unless
     * {@link Fault#error} names another.
     *
     * @param action as the API calls it, such as {@code SendMessage}
     */
    public Fault fail(String action) {
        return fault("fail", action, Map.of("error", "AccessDenied"));
    }

    /** Answers requests later. */
    public Fault delay(String action, Duration delay) {
        return fault("delay", action, Map.of("delay", delay.toString()));
    }

    /** Closes the connection instead of doing what the request asks for. */
    public Fault dropRequest(String action) {
        return fault("dropRequest", action, Map.of("drop", "before"));
    }

    /** Does what the request asks for, but closes the connection instead of answering. */
    public Fault dropResponse(String action) {
        return fault("dropResponse", action, Map.of("drop", "after-commit"));
    }

    /** Delivers messages twice. */
    public Fault duplicate(String action) {
        return fault("duplicate", action, Map.of("duplicate", true));
    }

    /** Delivers messages in another order. */
    public Fault reorder(String action) {
        return fault("reorder", action, Map.of("reorder", true));
    }

    private Fault fault(String method, String action, Map<String, Object> effect) {
        Fault fault = new Fault(this, action, effect);
        mustContinue(fault, method + "(\"" + action + "\") has no effect without times(...) or probability(...)");
        return fault;
    }

    void apply(Fault fault, Map<String, Object> settings) {
        unfinished.remove(fault);
        String id = tools.post("faults", settings).required("id").asText();
        faults.put(
                id,
                new AssertionError("No request was hit by the fault " + settings
                        + ". Perhaps the client uses another action, such as DeleteMessageBatch"));
    }

    /** Waits until something has happened in a queue, such as {@code test.await("orders").deleted(2, SECONDS)}. */
    public Await await(String queue) {
        Await await = new Await(this, queue);
        mustContinue(await, "await(\"" + queue + "\") checks nothing without an event, such as deleted(2, SECONDS)");
        return await;
    }

    Awaited waitFor(Await await, String queue, String type, Duration timeout) {
        unfinished.remove(await);
        return Awaited.of(this, queue, type, timeout);
    }

    /** Checks that no message was sent to a queue, nor is within 200 ms. */
    public void expectNone(String queue) {
        expectNone(queue, "sent");
    }

    /**
     * Checks that nothing of a kind has happened in a queue, nor does within 200 ms.
     *
     * @param type such as {@code deadLettered}, see {@link MessageEvent#type}
     */
    public void expectNone(String queue, String type) {
        findEvents(Map.of("queue", queue, "type", type, "none", "true", "wait", SURPRISE_WAIT.toString()));
    }

    /** Waits until no message of a queue is visible, delayed or in flight, for 5 seconds at most. */
    public void idle(String queue) {
        idle(queue, MAX_WAIT);
    }

    /** Waits until no message of a queue is visible, delayed or in flight. */
    public void idle(String queue, Duration maxWait) {
        tools.get("queues/" + TestTools.encode(queue) + "/idle", Map.of("wait", maxWait.toString()));
    }

    /** Everything that has happened to messages of the account since the start of the test, in order. */
    public List<MessageEvent> events() {
        return findEvents(Map.of());
    }

    /**
     * What has happened in a queue since the start of the test, in order.
     *
     * @param type such as {@code sent}, see {@link MessageEvent#type}
     */
    public List<MessageEvent> events(String queue, String type) {
        return findEvents(Map.of("queue", queue, "type", type));
    }

    List<MessageEvent> findEvents(Map<String, String> parameters) {
        Map<String, String> sinceStart = new HashMap<>(parameters);
        sinceStart.put("after", start);
        return MessageEvent.all(tools.get("events", sinceStart));
    }

    /** Saves all queues and messages of the account. */
    public void snapshot(String name) {
        tools.post("snapshots/" + TestTools.encode(name), Map.of());
    }

    /** Brings back the queues and messages of a snapshot. Clients stay connected. */
    public void restore(String name) {
        tools.post("snapshots/" + TestTools.encode(name) + "/restore", Map.of());
    }

    /**
     * Makes the account as it was before the test, which also happens after it. An account of this test only is empty then, and
     * without snapshots. Its time is the real one again.
     */
    public void reset() {
        if (shared) {
            tools.delete("faults");
            tools.delete("clock"); // before the messages come back, because they have as much time left as they had
            restore(BEFORE);
        } else {
            tools.post("reset", Map.of());
        }
    }

    private void mustContinue(Object call, String problem) {
        unfinished.put(call, new AssertionError(problem));
    }

    /** An error for a call that had no effect, if there is one. A test that relies on it proves nothing. */
    Optional<AssertionError> findCallWithoutEffect() {
        return unfinished.values().stream().findAny().or(this::findFaultWithoutHits);
    }

    private Optional<AssertionError> findFaultWithoutHits() {
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        return StreamSupport.stream(
                        tools.get("faults", Map.of()).required("faults").spliterator(), false)
                .filter(fault -> fault.required("hits").asInt() == 0 && fault.has("remaining"))
                .map(fault -> faults.get(fault.required("id").asText()))
                .filter(Objects::nonNull)
                .findAny();
    }

    /** The latest events, in a form that can be added to the stack trace of a failure. */
    Throwable history() {
        List<MessageEvent> events = events();
        String lines = events.stream()
                .skip(Math.max(0, events.size() - MAX_PRINTED))
                .map(event -> "\n  " + event)
                .collect(Collectors.joining());
        Throwable history = new AssertionError(
                "Latest events of account " + accessKey() + ":" + (lines.isEmpty() ? " none" : lines));
        history.setStackTrace(new StackTraceElement[0]);
        return history;
    }
}
