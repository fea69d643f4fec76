package dev.polyqueue.bench;

import static dev.polyqueue.bench.ConsoleOperations.request;

import java.time.Duration;
import java.util.List;

/**
 * Previews of an action on a whole queue, a task's plain count of the same messages to compare them with, and the
 * erasure of one message beside them.
 */
record PreviewOperations(Caller c) {

    private static final int SMALL = 1_000;

    static final List<Suite> SUITES = List.of(
            Suite.of("Previews", c -> new PreviewOperations(c).scenarios()).sized(SMALL, 1_000_000));

    private static final String ORDERS = "/queues/orders";

    private List<Runnable> scenarios() {
        new SqsOperations(c).create("orders", "");
        Request part = request("POST", ORDERS + "/import", "{'body':'Hello'}\n".repeat(SMALL));
        c.repeat(c.size() / SMALL, _ -> c.call(part).require("\"sent\":" + SMALL));
        return List.of(
                () -> count("createTask", "/tasks", "{'action':'delete','start':false}", "selected"),
                () -> count("previewTask", "/previews/tasks", "{'action':'delete'}", "messages"),
                () -> preview("previewPause", "pause", "{'duration':'1h'}"),
                () -> preview("previewSettings", "settings", "{'MessageRetentionPeriod':60}"),
                () -> preview("previewPurge", "purge", ""),
                () -> preview("previewDeletion", "deletion", ""),
                this::erase);
    }

    /** @param field has the number of messages in the end */
    private void count(String operation, String path, String body, String field) {
        String task = c.waitPerThing(operation + " until counted, per message", () -> {
            String created = ORDERS + path + "/"
                    + c.call(request("POST", ORDERS + path, body)).value("id");
            await(created).require("\"" + field + "\":" + c.size());
            return created;
        });
        c.call(request("DELETE", task, ""));
    }

    private void erase() {
        String filter = "{'filter':{'where':'body.customer=jane'}}";
        c.call(request("POST", ORDERS + "/messages", "{'body':'{`customer`:`jane`}'}"));
        String erasure = c.waitPerThing("previewErasure until counted, per message", () -> {
            String id = c.call(request("POST", "/previews/erasures", filter)).value("id");
            await("/previews/erasures/" + id).require("Erase 1 message?");
            return "/erasures/" + id;
        });
        c.waitPerThing("startErasure until checked, per message", () -> {
            c.call(request("POST", erasure + "/start", filter));
            return await(erasure).require("Erased 1 message. No match remains.");
        });
    }

    private Response await(String path) {
        Response shown;
        while ((shown = c.call(request("GET", path, ""))).value("status").matches("selecting|counting|running")) {
            c.client().runFor(Duration.ofMillis(1 + c.size() / 10_000)); // polling must not slow the count
        }
        return shown;
    }

    private void preview(String operation, String action, String body) {
        c.timePerThing(operation + ", per message", request("POST", ORDERS + "/previews/" + action, body));
    }
}
