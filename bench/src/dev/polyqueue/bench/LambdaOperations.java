package dev.polyqueue.bench;

import static dev.polyqueue.bench.Caller.json;

import java.util.List;

/** Lambda, beside other functions that each have a mapping. The mappings are disabled, so nothing is invoked. */
record LambdaOperations(Caller c) {

    static final List<Suite> SUITES =
            List.of(Suite.of("Lambda", c -> new LambdaOperations(c).scenarios(), Operations.MOTO));

    private static final String HEADERS = SqsApi.headers("lambda", "application/json");
    private static final String FUNCTIONS = "/2015-03-31/functions";
    private static final String MAPPINGS = "/2015-03-31/event-source-mappings";
    private static final String EMPTY_ZIP = "'ZipFile':'UEsFBgAAAAAAAAAAAAAAAAAAAAAAAA=='";

    private List<Runnable> scenarios() {
        SqsOperations sqs = new SqsOperations(c);
        String queue = sqs.arn(sqs.create("orders", ""));
        String other = sqs.arn(sqs.create("other", ""));
        String role = c.isPeer() ? createRole() : "arn:aws:iam::000000000000:role/any";
        // an account can have 1,000 of each, including those that the scenarios create
        c.repeat(c.size() - 2, i -> {
            c.call(createFunction("function-" + i, role));
            c.call(createMapping("function-" + i, queue));
        });
        c.call(createFunction("billing", role));
        Response created = c.call(createMapping("billing", queue));
        String function = FUNCTIONS + "/billing";
        String mapping = MAPPINGS + "/" + created.value("UUID");
        return List.of(
                () -> {
                    String name = c.newName();
                    c.time("CreateFunction", createFunction(name, role));
                    time("DeleteFunction", "DELETE", FUNCTIONS + "/" + name, "");
                },
                () -> time("ListFunctions, a page", "GET", FUNCTIONS + "?MaxItems=5", ""),
                () -> time("GetFunction", "GET", function, ""),
                () -> time("GetFunctionConfiguration", "GET", function + "/configuration", ""),
                () -> time("UpdateFunctionConfiguration", "PUT", function + "/configuration", "{'Timeout':10}"),
                () -> time("UpdateFunctionCode", "PUT", function + "/code", "{" + EMPTY_ZIP + "}"),
                () -> time(
                        "AddPermission",
                        "POST",
                        function + "/policy",
                        "{'StatementId':'" + c.newName()
                                + "','Action':'lambda:InvokeFunction','Principal':'sns.amazonaws.com'}"),
                () -> {
                    String id = c.time("CreateEventSourceMapping", createMapping("billing", other))
                            .value("UUID");
                    time("DeleteEventSourceMapping", "DELETE", MAPPINGS + "/" + id, "");
                },
                () -> time("ListEventSourceMappings, a page", "GET", MAPPINGS + "?MaxItems=5", ""),
                () -> time("ListEventSourceMappings, by function", "GET", MAPPINGS + "?FunctionName=billing", ""),
                () -> time("GetEventSourceMapping", "GET", mapping, ""),
                () -> c.repeat(
                        2, i -> time("UpdateEventSourceMapping", "PUT", mapping, "{'BatchSize':" + (i + 1) + "}")),
                () -> {
                    String tags = "/2017-03-31/tags/" + created.value("EventSourceMappingArn");
                    time("TagResource", "POST", tags, "{'Tags':{'team':'shop'}}");
                    time("ListTags", "GET", tags, "");
                    time("UntagResource", "DELETE", tags + "?tagKeys=team", "");
                });
    }

    /** moto checks that a function's role exists. */
    private String createRole() {
        String headers = SqsApi.headers("iam", "application/x-www-form-urlencoded");
        String form = "Action=CreateRole&Version=2010-05-08&RoleName=any&AssumeRolePolicyDocument=%7B%7D";
        return c.call(new Request("POST", "/", headers, form)).value("Arn");
    }

    private static Request createFunction(String name, String role) {
        String body = "{'FunctionName':'%s','Role':'%s','Runtime':'python3.15','Handler':'a.b','Code':{%s}}";
        return new Request("POST", FUNCTIONS, HEADERS, json(body, name, role, EMPTY_ZIP));
    }

    private static Request createMapping(String function, String queueArn) {
        String body = "{'FunctionName':'%s','EventSourceArn':'%s','Enabled':false}";
        return new Request("POST", MAPPINGS, HEADERS, json(body, function, queueArn));
    }

    private void time(String operation, String method, String target, String body) {
        c.time(operation, new Request(method, target, HEADERS, json(body)));
    }
}
