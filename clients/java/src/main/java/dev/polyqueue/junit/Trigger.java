package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A handler that was {@linkplain Polyqueue#trigger attached} to a queue. */
public final class Trigger implements AutoCloseable {

    /** For a handler without a template. After this time, the server counts an invocation as failed. */
    private static final int DEFAULT_TIMEOUT_SECONDS = 900;

    private final TestTools tools;
    private final String queue;
    private final Map<String, Object> members;
    private final TriggerListener listener;
    private JsonObject attached = new JsonObject();
    private boolean closed;

    Trigger(TestTools tools, String queue, TriggerSpec spec, Supplier<Consumer<String>> warningSink) {
        this.tools = tools;
        this.queue = queue;
        this.members = spec.members();
        this.listener = new TriggerListener(spec.invoked(), this::function, warningSink);
    }

    /** Also after a reset, which removes all triggers from the server. */
    synchronized void attach() {
        if (closed) {
            return;
        }
        try {
            attached = tools.post(
                    "queues/" + TestTools.encode(queue) + "/triggers",
                    TestTools.with(members, "endpoint", listener.url()));
        } catch (RuntimeException | AssertionError e) {
            closed = true;
            listener.close();
            throw e;
        }
    }

    /** Waits for {@link #attach}, because the first event can arrive before the function's name does. */
    private synchronized TriggerListener.Function function() {
        return new TriggerListener.Function(
                attached.getString("functionName"),
                attached.getString("functionArn"),
                Duration.ofSeconds(attached.getInt("timeoutSeconds", DEFAULT_TIMEOUT_SECONDS)));
    }

    /** Like {@link #close}, for a trigger that the server has removed. */
    synchronized void forget() {
        if (!closed) {
            closed = true;
            listener.close();
        }
    }

    /** Stops the trigger before the test ends. Running invocations finish, and their results still apply. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (listener) {
            tools.send("DELETE", "triggers/" + attached.getString("id"), Map.of(), Map.of());
        }
    }
}
