package dev.polyqueue.bench;

import static dev.polyqueue.bench.Caller.join;
import static dev.polyqueue.bench.ConsoleOperations.request;

import java.util.List;

/** The test tools, queue files and monitoring, beside other queues, topics, messages, events and requests. */
record TestToolOperations(Caller c) {

    static final List<Suite> SUITES = List.of(
            Suite.of("Test tools", c -> new TestToolOperations(c).checks()),
            Suite.of("Test tools", c -> new TestToolOperations(c).accounts()),
            Suite.of("Queue file", c -> new TestToolOperations(c).files()).sized(100, 1000));

    private static final String FILE = "{'queues':'sqs: {queues: [{name: orders}]}'}";
    private static final String TEMPLATE = "{'queues':'Resources: {Billing: {Type: AWS::Lambda::Function, Properties: "
            + "{FunctionName: billing, Environment: {Variables: {STAGE: test}}}}}'}";

    private List<Runnable> checks() {
        SqsOperations sqs = fill();
        sqs.send(sqs.create("busy", ""), c.size());
        String orders = sqs.create("orders", "");
        c.call(SqsOperations.on(orders, "SendMessage", "'MessageBody':'Hello'"));
        String dead = sqs.create("dead", "");
        String failing = sqs.create("failing", sqs.redrivePolicy(dead));
        c.call(request("PUT", "/accounts/default", TEMPLATE));
        String fault = "{'action':'SendMessage','queue':'orders','error':'RequestThrottled'}";
        return List.of(
                () -> get("findEvents", "/events?queue=orders&type=sent&atLeast=1"),
                () -> get("findRequests", "/requests?queue=orders&action=SendMessage&atLeast=1"),
                () -> get("awaitIdle", "/queues/queue-0/idle"),
                () -> {
                    String path = "/faults/"
                            + time("addFault", "POST", "/faults", fault).value("id");
                    get("listFaults", "/faults");
                    get("getFault", path);
                    time("removeFault", "DELETE", path, "");
                    c.call(request("POST", "/faults", fault));
                    time("removeFaults", "DELETE", "/faults", "");
                    time("verifyFaults", "POST", "/faults/verify", "");
                },
                () -> {
                    String endpoint = "{'endpoint':'" + c.function() + "'}";
                    String id = time("attachTrigger", "POST", "/queues/queue-1/triggers", endpoint)
                            .value("id");
                    time("removeTrigger", "DELETE", "/triggers/" + id, "");
                },
                () -> get("getFunctionEnvironment", "/functions/billing/environment"),
                () -> {
                    time("freezeClock", "POST", "/clock/freeze", "");
                    get("getClock", "/clock");
                    get("previewAdvance", "/clock/preview?by=1s");
                    time("advanceClock", "POST", "/clock/advance", "{'by':'1s'}");
                    time("resumeClock", "POST", "/clock/resume", "");
                    time("resetClock", "DELETE", "/clock", "");
                },
                () -> {
                    c.call(SqsOperations.on(failing, "SendMessage", SqsOperations.MESSAGE));
                    c.repeat(2, i -> c.call(SqsOperations.on(failing, "ReceiveMessage", "'VisibilityTimeout':0")));
                    time(
                            "advanceUntilDeadLettered, afterward",
                            "POST",
                            "/clock/advance-until-dead-lettered",
                            "{'queue':'failing'}");
                    c.call(SqsOperations.on(dead, "PurgeQueue", ""));
                },
                () -> get("getReport", "/report"),
                () -> get("listWarnings", "/warnings"),
                () -> monitor("getHealth", "/actuator/health"),
                () -> monitor("scrape, up to 100 queues", "/actuator/prometheus"),
                () -> monitor("elasticMqQueue", "/statistics/queues/orders"),
                () -> monitor("peekMessages", "/_aws/sqs/messages?QueueUrl=" + orders));
    }

    /** These are apart from the checks, because a reset empties the history. */
    private List<Runnable> accounts() {
        fill();
        return List.of(
                () -> {
                    String account = "/accounts/"
                            + time("createAccount", "POST", "/accounts", FILE).value("account");
                    get("getAccount", account);
                    time("declareQueues", "PUT", account, FILE.replace("orders", "other"));
                    get("getOciConfig", account + "/oci-config");
                    time("deleteAccount", "DELETE", account, "");
                },
                () -> time("resetAccount", "POST", "/reset", ""),
                () -> {
                    get("getAddress", "/address?sqsQueue=queue-0");
                    time("beginTeardown", "POST", "/teardown", "");
                    time("endTeardown", "DELETE", "/teardown", "");
                    time("finishTest", "POST", "/finish", "");
                });
    }

    private List<Runnable> files() {
        String queues = "sqs: {queues: [" + each("{name: q-%d}") + "]}";
        return List.of(
                () -> declare("SQS queue", queues),
                () -> declare("OCI queue", "oci: {compartmentId: shop, queues: [" + each("{displayName: q-%d}") + "]}"),
                () -> declare(
                        "subscription and its queue",
                        queues + "\\nsns: {topics: [{name: events, subscriptions: [" + each("{queue: q-%d}") + "]}]}"),
                () -> declare(
                        "trigger and its queue",
                        queues + "\\nlambda: {functions: [{name: billing, triggers: [" + each("{queue: q-%d}")
                                + "]}]}"));
    }

    private void declare(String thing, String file) {
        Response created =
                c.cpuPerThing("CPU time per " + thing, request("POST", "/accounts", "{'queues':'" + file + "'}"));
        c.call(request("DELETE", "/accounts/" + created.value("account"), ""));
    }

    private String each(String format) {
        return join(c.size(), ", ", format::formatted);
    }

    private SqsOperations fill() {
        SqsOperations sqs = new SqsOperations(c);
        sqs.createQueues();
        c.repeat(c.size(), i -> new SnsOperations(c).createTopic("topic-" + i));
        return sqs;
    }

    private void monitor(String operation, String target) {
        c.time(operation, new Request("GET", target, "", ""));
    }

    private void get(String operation, String target) {
        time(operation, "GET", target, "");
    }

    private Response time(String operation, String method, String target, String body) {
        return c.time(operation, request(method, target, body));
    }
}
