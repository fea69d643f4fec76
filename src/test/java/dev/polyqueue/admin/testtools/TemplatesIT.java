package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A test's account that is declared by a CloudFormation or SAM template. */
class TemplatesIT {

    private static final String SAM = """
            Transform: AWS::Serverless-2016-10-31
            Parameters:
              Stage: {Type: String}
            Globals:
              Function: {Timeout: 1, Environment: {Variables: {TABLE: !ImportValue table}}}
            Resources:
              Events:
                Type: AWS::SNS::Topic
                Properties: {TopicName: !Sub 'events-${Stage}'}
              Orders:
                Type: AWS::SQS::Queue
                Properties:
                  QueueName: !Sub 'orders-${Stage}'
                  VisibilityTimeout: 600
                  RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 1}
              Dead: {Type: AWS::SQS::Queue}
              OrderEvents:
                Type: AWS::SNS::Subscription
                Properties:
                  TopicArn: !Ref Events
                  Protocol: sqs
                  Endpoint: !GetAtt Orders.Arn
                  RawMessageDelivery: true
                  FilterPolicy: {kind: [order]}
              OrdersPolicy:
                Type: AWS::SQS::QueuePolicy
                Properties:
                  Queues: [!Ref Orders]
                  PolicyDocument:
                    Statement:
                      - Effect: Allow
                        Principal: {Service: sns.amazonaws.com}
                        Action: sqs:SendMessage
                        Resource: !GetAtt Orders.Arn
              Billing:
                Type: AWS::Serverless::Function
                Properties:
                  FunctionName: !Sub 'orders-${Stage}'
                  Environment: {Variables: {QUEUE_URL: !Ref Dead, TOPIC: !Ref Events, SQS: 'https://queue.amazonaws.com'}}
                  Events:
                    Order:
                      Type: SQS
                      Properties:
                        Queue: !GetAtt Orders.Arn
                        BatchSize: 2
                        FunctionResponseTypes: [ReportBatchItemFailures]
              Audit:
                Type: AWS::Serverless::Function
                Properties: {Events: {All: {Type: SNS, Properties: {Topic: !Ref Events}}}}
              Nightly: {Type: AWS::Events::Rule, Properties: {Targets: [{Arn: !GetAtt Orders.Arn}]}}
            """;

    private final FunctionEndpoint handler = new FunctionEndpoint();
    private final TestAccount tools = TestAccount.shared();
    private final SnsClient sns = Sns.client(TestServer.shared().url(), tools.number, "any", "us-east-1");

    @AfterEach
    void deleteAccount() {
        tools.request("DELETE", "accounts/" + tools.number, "");
        handler.close();
        sns.close();
        tools.sqs.close();
    }

    private Reply declare(String template, Map<String, String> parameters) {
        String body = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "files", List.of(Map.of("name", "template.yaml", "text", template)), "parameters", parameters));
        return tools.request("PUT", "accounts/" + tools.number, body);
    }

    private JsonNode load(String template) {
        return ok(declare(template, Map.of("Stage", "test")));
    }

    private static JsonNode ok(Reply reply) {
        assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
        return reply.body();
    }

    private JsonNode attach(String function) {
        return ok(tools.post("queues/" + function + "/triggers", "{\"endpoint\":\"" + handler.url() + "\"}"));
    }

    private void publish(JsonNode account, String body, String kind) {
        sns.publish(message -> message.topicArn(account.at("/topics/0/arn").asString())
                .message(body)
                .messageAttributes(Map.of("kind", Sns.attribute("String", kind))));
    }

    private void expect(String query) {
        ok(tools.get("events?wait=60s&" + query));
    }

    @Test
    void checksAndFaultsAcceptLogicalIdsAndAFunctionWithoutAHandlerConsumesNothing() {
        JsonNode account = load(SAM);
        publish(account, "an order", "order");
        publish(account, "a refund", "refund");

        assertThat(account.at("/notes/0").asString())
                .isEqualTo("Loaded 2 queues, 1 topic, 2 subscriptions, 2 functions, 1 trigger from template.yaml."
                        + " Skipped 1 AWS::Events::Rule");
        assertThat(account.at("/warnings").toString()).contains("Nightly (AWS::Events::Rule) sends to the queue");
        expect("queue=Orders&type=sent&exactly=1");
        expect("topic=Events&subscription=Orders&type=skipped&exactly=1");
        assertThat(ok(tools.get("warnings")).at("/warnings")).isEmpty();
        expect("queue=Orders&type=received&exactly=0&allowPending=true");
        assertThat(ok(tools.get("warnings")).at("/warnings"))
                .singleElement()
                .asString()
                .contains("Billing has no handler");
        assertThat(tools.receive("orders-test")).singleElement().returns("an order", each -> each.body());
        ok(tools.get("requests?queue=Orders&action=ReceiveMessage&atLeast=1"));
        tools.inject("{\"action\":\"SendMessage\",\"queue\":\"Orders\",\"error\":true}");
        assertThat(tools.get("events?queue=Ordres&atLeast=1&wait=0s").toString())
                .contains("Did you mean Orders?");
    }

    @Test
    void aHandlerThatIsAttachedLateGetsItsTopicsMessage() {
        publish(load(SAM), "a refund", "refund");
        expect("topic=Events&type=skipped&exactly=2");

        attach("Audit");
        ok(tools.post("clock/advance", "{\"by\":\"5m\"}"));

        assertThat(handler.awaitInvocations(1).get(0).bodies()).containsExactly("a refund");
        assertThat(ok(tools.get("warnings")).at("/warnings")).isEmpty();
    }

    @Test
    void aHandlerRunsWithTheTemplatesSettingsAndOutlastsItsTimeout() {
        load(SAM);
        List.of("good", "bad", "third").forEach(body -> tools.send("orders-test", body));
        handler.handling(invocation -> {
            int bad = invocation.bodies().indexOf("bad");
            return FunctionEndpoint.Answer.ok(
                    bad < 0
                            ? "null"
                            : "{\"batchItemFailures\":[{\"itemIdentifier\":\"%s\"}]}"
                                    .formatted(invocation.messageIds().get(bad)));
        });

        assertThat(attach("Billing").at("/functionName").asString()).isEqualTo("orders-test");

        expect("queue=Orders&type=deleted&atLeast=2");
        assertThat(handler.invocations())
                .extracting(each -> each.bodies().size())
                .containsExactlyInAnyOrder(2, 1);
        ok(tools.post("clock/advance-until-dead-lettered", "{\"queue\":\"Orders\"}"));
        expect("queue=Dead&type=sent&body=bad&exactly=1");
        assertThat(TestServer.shared()
                        .bean(EndpointResolver.class)
                        .find(new FunctionKey(tools.number, "us-east-1", "orders-test")))
                .hasValueSatisfying(
                        endpoint -> assertThat(endpoint.timeout()).isEqualTo(EndpointResolver.DEFAULT_TIMEOUT));
    }

    @Test
    void aHandlerGetsItsFunctionsSnsEventsUntilItIsRemovedOrTheAccountIsReset() {
        JsonNode account = load(SAM);
        String id = attach("Audit").at("/id").asString();
        publish(account, "first", "refund");
        assertThat(handler.awaitInvocations(1)
                        .get(0)
                        .records()
                        .get(0)
                        .at("/Sns/Message")
                        .asString())
                .isEqualTo("first");

        ok(tools.request("DELETE", "triggers/" + id, ""));
        attach("Billing");
        tools.sqs.deleteQueue(
                queue -> queue.queueUrl(account.at("/queues/0/url").asString()));
        ok(tools.post("reset", ""));
        publish(account, "second", "order");

        expect("queue=Orders&type=sent&exactly=1");
        assertThat(handler.invocations()).hasSize(1);
        assertThat(tools.receive("Dead")).as("the reset has created it again").isEmpty();
    }

    @Test
    void aNameThatAFunctionSharesWithItsQueueMeansTheFunction() {
        load(SAM);

        JsonNode attached = attach("orders-test");

        assertThat(attached.at("/functionName").asString()).isEqualTo("orders-test");
        assertThat(attached.at("/timeoutSeconds").asInt()).isOne();
        assertThat(ok(tools.get("functions/orders-test/environment"))
                        .at("/variables")
                        .has("QUEUE_URL"))
                .isTrue();
        tools.send("orders-test", "an order");
        expect("queue=Orders&type=deleted");
    }

    @ParameterizedTest
    @CsvSource({"orders-test, Orders", "orders-test, arn:aws:sqs:us-east-1:%s:orders-test", "Dead, Dead"})
    void aQueuesOtherNamesAndAQueueThatDoesNotTriggerItsNamesakeMeanTheQueue(String function, String name) {
        load(SAM.replace("FunctionName: !Sub 'orders-${Stage}'", "FunctionName: " + function));

        assertThat(attach(name.formatted(tools.number)).at("/functionName").asString())
                .isNotEqualTo(function);
    }

    @Test
    void aTestCannotOverrideTheSettingsOfAFunction() {
        load(SAM);

        assertThat(tools.post("queues/Billing/triggers", "{\"BatchSize\":1,\"endpoint\":\"" + handler.url() + "\"}")
                        .toString())
                .contains("status=400", "from its template");
        assertThat(tools.post("queues/Biling/triggers", "{\"endpoint\":\"" + handler.url() + "\"}")
                        .toString())
                .contains("status=409", "Did you mean Billing?");
    }

    @Test
    void anEnvironmentPointsToTheAccountAndExplainsWhatIsMissing() {
        JsonNode account = load(SAM);

        JsonNode environment = ok(tools.get("functions/Billing/environment"));

        assertThat(environment.at("/variables/QUEUE_URL")).isEqualTo(account.at("/queues/0/url"));
        assertThat(environment.at("/variables/TOPIC")).isEqualTo(account.at("/topics/0/arn"));
        assertThat(environment.at("/variables/SQS").asString())
                .isEqualTo(TestServer.shared().url());
        assertThat(environment.at("/unresolved/TABLE").asString()).startsWith("template.yaml:5:");
        ok(declare(SAM, Map.of("Stage", "test", "table", "local")));
        assertThat(ok(tools.get("functions/Billing/environment"))
                        .at("/variables/TABLE")
                        .asString())
                .isEqualTo("local");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Timeout: 1,            | Timeout: 601,            | 44 | Raise the VisibilityTimeout of orders-test
            VisibilityTimeout: 600 | VisibilityTimeout: 50000 | 14 | from 0 to 43200
            BatchSize: 2           | BatchSize: 11            | 42 | batch window
            {kind: [order]}        | {kind: order}            | 24 | FilterPolicy
            'orders-${Stage}'      | 'orders-${Region}'       | 13 | no parameter or resource named Region
            """)
    void aTemplateThatCannotBeDeployedCreatesNothing(String right, String wrong, int line, String text) {
        Reply refused = declare(SAM.replace(right, wrong), Map.of("Stage", "test"));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.toString()).contains("template.yaml:" + line + ":", text);
        assertThat(tools.sqs.listQueues().queueUrls()).isEmpty();
        assertThat(sns.listTopics().topics()).isEmpty();
    }

    @Test
    void environmentsThatExpandToMegabytesAreNotStored() {
        String template = """
                Globals: {Function: {Environment: {Variables: {A: !Ref P}}}}
                Parameters: {P: {Type: String}}
                Resources: {F: &function {Type: AWS::Serverless::Function}, G: *function, H: *function}
                """;

        Reply refused = declare(template, Map.of("P", "x".repeat(800_000)));

        assertThat(refused.toString()).contains("status=400", "template.yaml expands to too much data");
    }

    @Test
    void aMistakeInAQueueFileNamesThatFile() {
        assertThat(declare("sqs: {queues: [{nam: a}]}", Map.of()).toString()).contains("template.yaml:1:");
    }

    @Test
    void aSubscriptionWithAQueuesRedrivePolicyIsRefusedAtThePolicy() {
        Reply refused = declare("""
                Resources:
                  Orders: {Type: AWS::SQS::Queue}
                  Dead: {Type: AWS::SQS::Queue}
                  Events: {Type: AWS::SNS::Topic}
                  OrderEvents:
                    Type: AWS::SNS::Subscription
                    Properties:
                      TopicArn: !Ref Events
                      Protocol: sqs
                      Endpoint: !GetAtt Orders.Arn
                      RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 1}
                """, Map.of());

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.toString()).contains("template.yaml:11:", "Attribute maxReceiveCount is unknown");
        assertThat(sns.listTopics().topics()).isEmpty();
    }

    @Test
    void samsQueueForAFifoTopicKeepsAGroupInOrder() {
        JsonNode account = ok(declare("""
                Transform: AWS::Serverless-2016-10-31
                Resources:
                  Orders: {Type: AWS::SNS::Topic, Properties: {FifoTopic: true, ContentBasedDeduplication: true}}
                  Ship:
                    Type: AWS::Serverless::Function
                    Properties: {Events: {News: {Type: SNS, Properties: {Topic: !Ref Orders, SqsSubscription: true}}}}
                """, Map.of()));
        assertThat(account.at("/warnings")).isEmpty();
        List<String> orders = IntStream.range(0, 25).mapToObj(n -> "order " + n).toList();
        orders.forEach(order -> sns.publish(
                message -> message.topicArn(account.at("/topics/0/arn").asString())
                        .message(order)
                        .messageGroupId("alice")));
        String url = urlOf("ShipNewsQueue.fifo");

        Message first =
                tools.sqs.receiveMessage(one -> one.queueUrl(url)).messages().get(0);
        assertThat(tools.sqs.receiveMessage(next -> next.queueUrl(url)).messages())
                .isEmpty();
        tools.sqs.changeMessageVisibility(release ->
                release.queueUrl(url).receiptHandle(first.receiptHandle()).visibilityTimeout(0));
        attach("Ship");

        expect("queue=ShipNewsQueue&type=deleted&atLeast=" + orders.size());
        assertThat(handler.bodies())
                .map(body -> JsonMapper.shared().readTree(body).at("/Message").asString())
                .isEqualTo(orders);
        assertThat(handler.invocations())
                .flatMap(FunctionEndpoint.Invocation::records)
                .allSatisfy(record -> {
                    assertThat(record.at("/attributes/MessageGroupId").asString())
                            .isEqualTo("alice");
                    assertThat(record.at("/attributes/SequenceNumber").asString())
                            .isNotEmpty();
                });
    }

    @Test
    void aConditionalEventARepeatedSubscriptionAndAPlaceholderLoadAsOnAws() {
        String template = """
                Transform: [AWS::LanguageExtensions, AWS::Serverless-2016-10-31]
                Parameters: {Mail: {Type: String, Default: ''}}
                Conditions: {Live: !Equals [a, a]}
                Resources:
                  Orders: {Type: AWS::SQS::Queue}
                  News:
                    Type: AWS::SNS::Topic
                    Connectors: {ToOrders: {Properties: {Destination: {Id: Orders}, Permissions: [Write]}}}
                    Properties:
                      Subscription:
                        - {Protocol: sqs, Endpoint: !GetAtt Orders.Arn}
                        - {Protocol: email, Endpoint: !Ref Mail}
                  Again:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !Ref News, Protocol: sqs, Endpoint: !GetAtt Orders.Arn, RawMessageDelivery: no}
                  Audit:
                    Type: AWS::Serverless::Function
                    Properties:
                      Events:
                        Work: !If [Live, {Type: SQS, Properties: {Queue: !GetAtt Orders.Arn}}, !Ref AWS::NoValue]
                """;
        JsonNode account = ok(declare(template, Map.of()));
        attach("Audit");

        publish(account, "an order", "order");

        assertThat(handler.awaitInvocations(1).get(0).bodies())
                .singleElement()
                .asString()
                .contains("an order");
        assertThat(account.at("/warnings")).singleElement().asString().contains("skipping a subscription", "Set Mail");
        assertThat(declare(template.replace("Delivery: no", "Delivery: yes"), Map.of())
                        .toString())
                .contains("status=400", "already declared at");
        assertThat(declare(template, Map.of("Mail", "nobody")).toString()).contains("status=400", "Endpoint");
    }

    @Test
    void onlyATemplateGetsAWarningForFifoQueueFalse() {
        String template = """
                Parameters: {Fifo: {Type: String}}
                Resources: {Orders: {Type: AWS::SQS::Queue, Properties: {FifoQueue: !Ref Fifo}}}
                """;

        assertThat(ok(declare(template, Map.of("Fifo", "false"))).at("/warnings"))
                .singleElement()
                .asString()
                .contains("template.yaml:2:", "Unknown Attribute FifoQueue", "AWS::NoValue");
        assertThat(tools.receive("Orders")).isEmpty();
        assertThat(ok(declare("sqs: {queues: [{name: own, FifoQueue: false}]}", Map.of()))
                        .at("/warnings"))
                .isEmpty();
    }

    @Test
    void aParameterSuppliesTheDestinationThatSamGenerates() {
        String template = """
                Resources:
                  Work:
                    Type: AWS::Serverless::Function
                    Properties: {EventInvokeConfig: {DestinationConfig: {OnFailure: {Type: SNS}}}}
                  Alert:
                    Type: AWS::Serverless::Function
                    Properties: {Events: {Failure: {Type: SNS, Properties: {Topic: !Ref Work.DestinationTopic}}}}
                """;
        assertThat(declare(template, Map.of()).toString()).contains("status=400", "Set Work.DestinationTopic");

        String topic = "arn:aws:sns:us-east-1:" + tools.number + ":failures";
        ok(declare(template, Map.of("Work.DestinationTopic", topic)));
        attach("Alert");
        sns.publish(message -> message.topicArn(topic).message("a failure"));

        assertThat(handler.awaitInvocations(1).get(0).event()).contains("a failure");
    }

    /** The files are the output of aws-cdk-lib 2.278 and of Serverless 3.40, for small applications of our own. */
    @ParameterizedTest
    @CsvSource({"cdk.template.json, Orders, Billing", "serverless.template.json, OrdersQueue, BillingLambdaFunction"})
    void generatedTemplatesLoadUnchanged(String file, String queue, String function) throws IOException {
        JsonNode account = load(new ClassPathResource("templates/" + file).getContentAsString(StandardCharsets.UTF_8));
        assertThat(account.at("/warnings").toString()).doesNotContain("AWS::Lambda::Permission", "FifoQueue");
        attach(function);

        publish(account, "an order", "order");
        publish(account, "a refund", "refund");

        expect("queue=" + queue + "&type=deleted&exactly=1");
        assertThat(handler.bodies()).containsExactly("an order");
        String url = ok(tools.get("functions/" + function + "/environment"))
                .at("/variables/INVOICES_URL")
                .asString();
        tools.sqs.sendMessage(invoice -> invoice.queueUrl(url).messageBody("an invoice"));
        expect("queue=" + queue.replace("Orders", "Invoices") + "&type=sent&exactly=1");
    }

    private Reply declareFiles(List<Map<String, String>> files) {
        return tools.request(
                "PUT", "accounts/" + tools.number, JsonMapper.shared().writeValueAsString(Map.of("files", files)));
    }

    @Test
    void aFileMayBeSentAsItsBytes() {
        String text = "sqs: {queues: [{name: saved, VisibilityTimeout: 45}]} # für alle";
        String utf16 = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_16));
        String latin = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.ISO_8859_1));

        ok(declareFiles(List.of(Map.of("name", "q.yaml", "bytes", utf16))));

        assertThat(visibilityTimeout("saved")).isEqualTo("45");
        Map.of(
                        Map.of("name", "q.yaml", "bytes", latin), "q.yaml is not valid UTF-8",
                        Map.of("name", "q.yaml", "bytes", text), "must be in Base64",
                        Map.of("name", "q.yaml", "bytes", utf16, "text", text), "requires either bytes or text",
                        Map.of("name", "q.yaml"), "requires either bytes or text")
                .forEach((file, message) ->
                        assertThat(declareFiles(List.of(file)).toString()).contains("status=400", message));
    }

    private static Map<String, String> file(String name, String text) {
        return Map.of("name", name, "text", text);
    }

    private static Map<String, String> synthesized(String name) throws IOException {
        String path = "templates/" + name;
        return file(path, new ClassPathResource(path).getContentAsString(StandardCharsets.UTF_8));
    }

    /** The files are the output of aws-cdk-lib, except that the manifest's report on feature flags is left out. */
    @Test
    void aCdkApplicationWithTwoStacksAndAnEnvironmentRuns() throws IOException {
        JsonNode account = ok(declareFiles(List.of(
                synthesized("cdk-app/Billing.template.json"),
                synthesized("cdk-app/Messaging.template.json"),
                synthesized("cdk-app/manifest.json"))));
        attach("Biller");
        String topic = ok(tools.get("functions/Biller/environment"))
                .at("/variables/TOPIC_ARN")
                .asString();

        sns.publish(message -> message.topicArn(topic).message("an order"));

        expect("queue=Orders&type=deleted&exactly=1");
        assertThat(handler.bodies()).containsExactly("an order");
        assertThat(account.at("/warnings")).hasSize(1);
        assertThat(ok(tools.get("warnings")).at("/warnings")).isEmpty();
        expect("queue=Billing.Dead&type=sent&exactly=0");
        assertThat(tools.get("events?queue=Dead&exactly=0").toString())
                .contains("status=400", "Billing.Dead", "Messaging.Dead");
    }

    /** The application is {@code cdk-references/app.js}. */
    @Test
    void aNewCdkProjectCreatesTheSameThingsWithWeakAndStrongReferences() throws IOException {
        List<String> strong = loadReferences("strong");
        ok(tools.request("DELETE", "accounts/" + tools.number, ""));

        assertThat(loadReferences("weak")).isEqualTo(strong);

        attach("Bill");
        JsonNode variables = ok(tools.get("functions/Bill/environment")).at("/variables");
        sns.publish(message ->
                message.topicArn(variables.at("/NEWS_ARN").asString()).message("news"));
        tools.sqs.sendMessage(message ->
                message.queueUrl(variables.at("/ORDERS_URL").asString()).messageBody("an order"));
        expect("queue=Invoices&type=sent&exactly=1");
        expect("queue=Orders&type=deleted&exactly=1");
        assertThat(handler.bodies()).containsExactly("an order");
    }

    /** Returns the account's export and the function's environment. */
    private List<String> loadReferences(String strength) throws IOException {
        String directory = "cdk-references/" + strength + "/";
        JsonNode account = ok(declareFiles(List.of(
                synthesized(directory + "Billing.template.json"),
                synthesized(directory + "Shared.template.json"),
                synthesized(directory + "manifest.json"))));
        assertThat(account.at("/warnings")).isEmpty();
        String export = Http.get(TestServer.shared().url() + "/_polyqueue/queue-file?account=" + tools.number)
                .body();
        assertThat(export).contains("deadLetter", "subscriptions", "Policy", "triggers");
        return List.of(export, ok(tools.get("functions/Bill/environment")).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"eusc-de-east-1.amazonaws.eu", "cn-north-1.amazonaws.com.cn", "us-iso-east-1.c2s.ic.gov"})
    void aHandlerGetsLocalUrlsInPlaceOfThoseOfAnyPartition(String domain) {
        ok(declare("""
                Resources:
                  F:
                    Type: AWS::Lambda::Function
                    Properties:
                      Environment: {Variables: {QUEUE: 'https://sqs.%1$s/111122223333/q', SNS: 'https://sns.%1$s'}}
                """.formatted(domain), Map.of()));

        JsonNode environment = ok(tools.get("functions/F/environment")).at("/variables");

        assertThat(environment.get("QUEUE").stringValue())
                .startsWith(TestServer.shared().url())
                .endsWith("/q");
        assertThat(environment.get("SNS").stringValue())
                .isEqualTo(TestServer.shared().url());
    }

    @ParameterizedTest
    @ValueSource(ints = {1_800, 5_400})
    void aLongTimeoutSuitsAStandInAndAppliesToAHandler(int seconds) {
        ok(declare("""
                Resources:
                  F:
                    Type: AWS::Serverless::Function
                    Properties:
                      Timeout: %d
                      Events: {E: {Type: SQS, Properties: {Queue: !ImportValue orders}}}
                """.formatted(seconds), Map.of()));

        assertThat(visibilityTimeout("imported-orders")).isEqualTo(Integer.toString(seconds));
        assertThat(attach("F").at("/timeoutSeconds").asInt()).isEqualTo(seconds);
        assertThat(TestServer.shared()
                        .bean(EndpointResolver.class)
                        .find(new FunctionKey(tools.number, "us-east-1", "F")))
                .hasValueSatisfying(endpoint -> assertThat(endpoint.timeout()).isEqualTo(Duration.ofSeconds(seconds)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
            Resources:
              Q: {Type: AWS::SQS::Queue, Properties: {QueueName: q.fifo, FifoQueue: true, VisibilityTimeout: 1800}}
              F:
                Type: AWS::Serverless::Function
                Properties:
                  Timeout: 1800
                  Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn, %s}}}
            """, """
            sqs: {queues: [{name: q.fifo, FifoQueue: true, VisibilityTimeout: 1800}]}
            lambda: {functions: [{name: F, endpoint: "", Timeout: 1800, triggers: [{queue: q.fifo, %s}]}]}
            """})
    void aFifoTriggerInProvisionedModeGetsLargeBatches(String file) {
        String batching = "BatchSize: 12, MaximumBatchingWindowInSeconds: 300";
        assertThat(declare(file.formatted(batching), Map.of()).toString()).contains("not supported for FIFO queues");
        assertThat(declare(file.formatted("ProvisionedPollerConfig: {MinimumPollers: 5000}"), Map.of())
                        .toString())
                .contains("MinimumPollers must be from 2 to 200");
        assertThat(declare(file.formatted("MetricsConfig: {Metrics: [ErrorCount]}"), Map.of())
                        .toString())
                .contains("may only contain EventCount");
        ok(declare(file.formatted(batching + ", ProvisionedPollerConfig: {MinimumPollers: 2}"), Map.of()));
        List<String> bodies = IntStream.range(0, 12).mapToObj(Integer::toString).toList();
        bodies.forEach(body -> tools.sqs.sendMessage(message -> message.queueUrl(urlOf("q.fifo"))
                .messageBody(body)
                .messageGroupId("g")
                .messageDeduplicationId(body)));

        attach("F");

        assertThat(handler.awaitInvocations(1).get(0).bodies()).isEqualTo(bodies);
    }

    @Test
    void aQueueOfAnotherStackIsCreatedButNeverChanged() {
        String template = """
                Resources:
                  F:
                    Type: AWS::Serverless::Function
                    Properties:
                      Timeout: 90
                      Events:
                        A: {Type: SQS, Properties: {Queue: !Sub 'arn:aws:sqs:us-east-1:${AWS::AccountId}:new'}}
                        B: {Type: SQS, Properties: {Queue: !Sub 'arn:aws:sqs:us-east-1:${AWS::AccountId}:old'}}
                        C: {Type: SQS, Properties: {Queue: !Sub 'arn:aws:sqs:us-east-1:${AWS::AccountId}:own'}}
                """;
        tools.sqs.createQueue(
                queue -> queue.queueName("old").attributesWithStrings(Map.of("VisibilityTimeout", "200")));

        ok(declareFiles(List.of(
                file("t.yaml", template), file("q.yaml", "sqs: {queues: [{name: own, VisibilityTimeout: 300}]}"))));

        assertThat(List.of("new", "old", "own")).map(this::visibilityTimeout).containsExactly("90", "200", "300");
        List.of("new", "own").forEach(name -> tools.sqs.deleteQueue(queue -> queue.queueUrl(urlOf(name))));
        ok(tools.post("reset", ""));
        assertThat(List.of("new", "own")).map(this::visibilityTimeout).containsExactly("90", "300");
        assertThat(declare(template.replace("90", "250"), Map.of()).toString())
                .contains("status=400", "Raise the VisibilityTimeout of old");
    }

    @Test
    void aQueueOfAnotherStackAcceptsItsTopicsMessages() {
        ok(declare("""
                Resources:
                  T:
                    Type: AWS::SNS::Topic
                    Properties: {Subscription: [{Protocol: sqs, Endpoint: !ImportValue orders}]}
                """, Map.of()));

        sns.publish(message ->
                message.topicArn("arn:aws:sns:us-east-1:" + tools.number + ":T").message("an order"));

        expect("queue=imported-orders&type=sent&exactly=1");
        assertThat(ok(tools.get("warnings")).at("/warnings")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "us-east-1, 111122223333, q,      q-111122223333-us-east-1",
        "eu-west-1, 444455556666, q,      q-444455556666-eu-west-1",
        "us-east-1, 444455556666, q.fifo, q-444455556666-us-east-1.fifo",
        "us-east-1, 777788889999, q,      q-777788889999-us-east-1-2"
    })
    void anotherAccountsQueueGetsItsOwnStandIn(String region, String owner, String name, String standIn) {
        JsonNode account = ok(declare("""
                Resources:
                  Own: {Type: AWS::SQS::Queue, Properties: {QueueName: q, VisibilityTimeout: 90}}
                  Similar: {Type: AWS::SQS::Queue, Properties: {QueueName: q-777788889999-us-east-1}}
                  Other:
                    Type: AWS::Serverless::Function
                    Properties: {Events: {E: {Type: SQS, Properties: {Queue: 'arn:aws:sqs:us-east-1:444455556666:q'}}}}
                  F:
                    Type: AWS::Serverless::Function
                    Properties:
                      Timeout: 90
                      Environment: {Variables: {SOURCE: 'https://sqs.%1$s.amazonaws.com/%2$s/%3$s'}}
                      Events: {E: {Type: SQS, Properties: {Queue: 'arn:aws:sqs:%1$s:%2$s:%3$s'}}}
                """.formatted(region, owner, name), Map.of()));
        assertThat(account.at("/warnings").toString())
                .contains(
                        owner + ":" + name + " is in another account, so " + standIn + " stands in", "AWS::AccountId");
        attach("F");
        List<String> others = List.of("q", "q-444455556666-us-east-1", "q-777788889999-us-east-1");
        others.forEach(queue -> tools.send(queue, "not for F"));

        String id = name.endsWith(".fifo") ? "1" : null;
        tools.sqs.sendMessage(message -> message.queueUrl(urlOf(standIn))
                .messageBody("for F")
                .messageGroupId(id)
                .messageDeduplicationId(id));

        expect("queue=" + standIn + "&type=deleted&exactly=1");
        assertThat(handler.bodies()).containsExactly("for F");
        assertThat(others).allSatisfy(queue -> assertThat(tools.receive(queue)).hasSize(1));
        assertThat(ok(tools.get("functions/F/environment"))
                        .at("/variables/SOURCE")
                        .asString())
                .isEqualTo(urlOf(standIn));
    }

    @Test
    void aTriggerThatSpellsOutItsOwnAccountReadsTheDeclaredQueueOnceThatAccountIsSupplied() {
        String template = """
                Resources:
                  Own: {Type: AWS::SQS::Queue, Properties: {QueueName: q}}
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {Events: {E: {Type: SQS, Properties: {Queue: 'arn:aws:sqs:us-east-1:111122223333:q'}}}}
                """;
        assertThat(ok(declare(template, Map.of("AWS::AccountId", "111122223333")))
                        .at("/warnings"))
                .isEmpty();
        attach("F");

        tools.send("q", "an order");

        assertThat(handler.awaitInvocations(1).get(0).bodies()).containsExactly("an order");
    }

    @Test
    void aFailedLookUpNamesTheKeyThatMakesTheTemplateRun() {
        String template = """
                Mappings: {Sources: {'111122223333': {eu-west-1: 'arn:aws:sqs:eu-west-1:444455556666:q'}}}
                Resources:
                  F: {Type: AWS::Lambda::Function}
                  Trigger:
                    Type: AWS::Lambda::EventSourceMapping
                    Properties:
                      FunctionName: !Ref F
                      EventSourceArn: !FindInMap [Sources, !Ref 'AWS::AccountId', !Ref 'AWS::Region']
                """;
        assertThat(declare(template, Map.of()).toString()).contains("status=400", "Set AWS::AccountId");
        assertThat(declare(template, Map.of("AWS::AccountId", "111122223333")).toString())
                .contains("status=400", "Set AWS::Region");
        assertThat(declare(template.replace("[Sources", "[Typo"), Map.of()).toString())
                .contains("no value for Typo")
                .doesNotContain("Set AWS::");

        ok(declare(template, Map.of("AWS::AccountId", "111122223333", "AWS::Region", "eu-west-1")));
        attach("F");
        tools.send("q-444455556666-eu-west-1", "an order");

        assertThat(handler.awaitInvocations(1).get(0).bodies()).containsExactly("an order");
    }

    @Test
    void aFunctionWithoutATriggerSaysSoAndNothingElse() {
        ok(declare("Resources: {F: {Type: AWS::Serverless::Function}}", Map.of()));

        Reply refused = tools.post("queues/F/triggers", "{\"endpoint\":\"" + handler.url() + "\"}");

        assertThat(refused.toString())
                .contains("status=409", "connects no queue or topic")
                .doesNotContain("No client");
    }

    private String urlOf(String name) {
        return tools.sqs.getQueueUrl(queue -> queue.queueName(name)).queueUrl();
    }

    private String visibilityTimeout(String name) {
        return tools.sqs
                .getQueueAttributes(queue -> queue.queueUrl(urlOf(name)).attributeNamesWithStrings("All"))
                .attributesAsStrings()
                .getOrDefault("VisibilityTimeout", "");
    }

    @Test
    void filesShareTheLimitOnValues() {
        String text = "Resources: {}\nMetadata: [" + "a,".repeat(30_000) + "]";
        ok(declareFiles(List.of(file("a.yaml", text))));

        assertThat(declareFiles(List.of(file("a.yaml", text), file("b.yaml", text)))
                        .toString())
                .contains("status=400", "b.yaml: the file, together with those before it, has too many values");
    }

    @Test
    void anUploadedManifestReadsNoFileOnTheServer() throws IOException {
        String path = new ClassPathResource("templates/cdk-app/manifest.json")
                .getFile()
                .getPath();

        JsonNode account = ok(declareFiles(List.of(file(path, Files.readString(Path.of(path))))));

        assertThat(account.at("/queues")).isEmpty();
    }

    @Test
    void aFirehoseSubscriptionGetsAValidStandInOrIsSkipped() {
        JsonNode account = ok(declare("""
                Resources:
                  Stream: {Type: AWS::KinesisFirehose::DeliveryStream}
                  Nested: {Type: AWS::CloudFormation::Stack}
                  Events: {Type: AWS::SNS::Topic}
                  Own:
                    Type: AWS::SNS::Subscription
                    Properties:
                      TopicArn: !Ref Events
                      Protocol: firehose
                      Endpoint: !GetAtt Stream.Arn
                      SubscriptionRoleArn: arn:aws:iam::123456789012:role/sns
                  Other:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !Ref Events, Protocol: firehose, Endpoint: !GetAtt Nested.Outputs.StreamArn}
                  Lookup: {Type: Custom::Lookup}
                  LookedUp:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !Ref Events, Protocol: firehose, Endpoint: !GetAtt Lookup.StreamArn}
                """, Map.of()));

        assertThat(sns.listSubscriptions().subscriptions())
                .as("%s", account)
                .extracting(subscription -> subscription.endpoint())
                .containsExactly("arn:aws:firehose:us-east-1:" + tools.number + ":deliverystream/Stream");
    }

    @ParameterizedTest
    @ValueSource(strings = {"arn:aws:s3:::archive", "!GetAtt Orders.Arn", "archive"})
    void aFirehoseSubscriptionWithAnotherKindOfEndpointIsRefused(String endpoint) {
        Reply refused = declare("""
                Resources:
                  Orders: {Type: AWS::SQS::Queue}
                  Events: {Type: AWS::SNS::Topic}
                  Archive:
                    Type: AWS::SNS::Subscription
                    Properties:
                      TopicArn: !Ref Events
                      Protocol: firehose
                      Endpoint: %s
                      SubscriptionRoleArn: arn:aws:iam::123456789012:role/sns
                """.formatted(endpoint), Map.of());

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.toString()).contains("template.yaml:", "Endpoint");
        assertThat(sns.listTopics().topics()).isEmpty();
    }
}
