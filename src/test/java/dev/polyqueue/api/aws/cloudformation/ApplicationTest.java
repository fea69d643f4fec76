package dev.polyqueue.api.aws.cloudformation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Several templates, the stacks that were not given, and a deployment's account and region. */
class ApplicationTest {

    private static final String EXPORTING = """
            Resources: {Q: {Type: AWS::SQS::Queue, Properties: {QueueName: orders}}}
            Outputs: {Arn: {Value: !GetAtt Q.Arn, Export: {Name: orders-arn}}}
            """;
    private static final String CONSUMING = """
            Resources:
              F:
                Type: AWS::Serverless::Function
                Properties:
                  Timeout: 90
                  Environment: {Variables: {V: %s}}
                  Events: {E: {Type: SQS, Properties: {Queue: %<s}}}
            """;
    private static final Map<String, String> DEPLOYMENT =
            Map.of("AWS::AccountId", "111122223333", "AWS::Region", "eu-west-1");

    private final MockEnvironment settings = new MockEnvironment();
    private final Problems problems = new Problems();
    private final Map<String, String> parameters = new HashMap<>();

    /** The files are {@code s0/template.yaml}, {@code s1/template.yaml} and so on. */
    private Converted convert(String... texts) {
        List<Value> files = IntStream.range(0, texts.length)
                .mapToObj(
                        n -> Objects.requireNonNull(new YamlFile("s" + n + "/template.yaml", problems).read(texts[n])))
                .toList();
        return new CloudFormationConverter()
                .convert(files, parameters, settings, (declared, isDefault) -> "999999999999", problems)
                .get(0);
    }

    private Converted load(String... texts) {
        Converted converted = convert(texts);
        assertThat(problems.lines()).isEmpty();
        return converted;
    }

    private static JsonNode at(Converted converted, String pointer) {
        return JsonMapper.shared().valueToTree(converted.queueFile().plain()).at(pointer);
    }

    private static String queue(String properties) {
        return "Resources: {Q: {Type: AWS::SQS::Queue, Properties: {" + properties + "}}}\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !ImportValue news                 | !ImportValue audit | !ImportValue news                 | false
            !ImportValue news                 | audit              | 'arn:aws:sns:us-east-1:1:real'    | false
            'arn:aws:sns:us-east-1:1:real'    | audit              | !ImportValue other                | false
            !ImportValue news                 | other              | !ImportValue news                 | true
            """)
    void aPermissionCanBeInAnotherStackAndAStandInMayBeAnyTopic(
            String topic, String function, String source, boolean warns) {
        String subscribing = """
                Resources:
                  F: {Type: AWS::Lambda::Function, Properties: {FunctionName: audit}}
                  S: {Type: AWS::SNS::Subscription, Properties: {TopicArn: %s, Protocol: lambda, Endpoint: !GetAtt F.Arn}}
                  O: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !ImportValue other, Protocol: email}}
                Outputs: {Arn: {Value: !GetAtt F.Arn, Export: {Name: audit}}}
                """.formatted(topic);
        String permitting = """
                Resources:
                  P: {Type: AWS::Lambda::Permission, Properties: {FunctionName: %s, SourceArn: %s}}
                """.formatted(function, source);

        assertThat(load(permitting, subscribing).warnings())
                .filteredOn(line -> line.contains("AWS::Lambda::Permission"))
                .hasSize(warns ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TemplateURL: s1/template.yaml                      | true
            TemplateURL: s1/template.yaml, Parameters: {A: b}  | false
            """)
    void aGivenNestedStackMightGrantAPermissionThroughItsParameters(String nested, boolean warns) {
        String parent = """
                Resources:
                  F: {Type: AWS::Lambda::Function}
                  T: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: lambda, Endpoint: !GetAtt F.Arn}]}}
                  Child: {Type: AWS::CloudFormation::Stack, Properties: {%s}}
                """.formatted(nested);

        assertThat(load(parent, queue("")).warnings())
                .hasSize(warns ? 1 : 0)
                .allMatch(line -> line.startsWith("s0/template.yaml:3:") && line.contains("AWS::Lambda::Permission"));
    }

    @Test
    void exportsServeImportsInAnyOrder() {
        String importing = CONSUMING.formatted("!ImportValue orders-arn");

        assertThat(List.of(load(EXPORTING, importing), load(importing, EXPORTING)))
                .allSatisfy(converted -> {
                    assertThat(at(converted, "/lambda").findValuesAsString("queue"))
                            .containsExactly("orders");
                    assertThat(converted.warnings()).isEmpty();
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            QueueName: orders | QueueName: other   | orders-arn is already exported at s0/template.yaml:2
            Name: orders-arn  | Name: other        | the name orders is already used at s0/template.yaml:1
            """)
    void twoStacksCannotShareANameOrAnExport(String first, String second, String text) {
        convert(EXPORTING, EXPORTING.replace(first, second));

        assertThat(problems.lines()).singleElement().asString().contains(text);
    }

    @Test
    void twoStacksCannotShareAFunctionsName() {
        String function = "Resources: {F: {Type: AWS::Lambda::Function, Properties: {FunctionName: f}}}";
        convert(function, function);

        assertThat(problems.lines()).singleElement().asString().contains("the name f is already used");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "!GetStackOutput {StackName: s1, OutputName: Arn}",
                "!GetStackOutput {StackName: deployed, OutputName: Arn}",
                "{'Fn::GetStackOutput': {StackName: !Sub 's${N}', OutputName: Arn, Region: !Ref 'AWS::Region'}}",
                "{'Fn::GetStackOutput': {StackName: s1, OutputName: Arn, Region: eu-west-1, RoleArn: !Ref Unknown}}"
            })
    void anOutputNeedsNoExport(String reference) {
        parameters.put("s1.AWS::StackName", "deployed");

        Converted converted = load(
                CONSUMING.formatted(reference) + "Parameters: {N: {Default: 1}, Unknown: {Type: String}}",
                EXPORTING.replace(", Export: {Name: orders-arn}", ""));

        assertThat(at(converted, "/lambda").findValuesAsString("queue")).containsExactly("orders");
        assertThat(converted.resources().get(0).environment().get("V")).endsWith(":orders");
        assertThat(converted.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"s0", "absent"})
    void aParameterSuppliesAnOutput(String stack) {
        parameters.put(stack + ".Arn", "arn:aws:sqs:us-east-1:999999999999:chosen");

        Converted converted = load(EXPORTING, CONSUMING.formatted(outputOf(stack, "Arn")));

        assertThat(at(converted, "/lambda").findValuesAsString("queue")).containsExactly("chosen");
        assertThat(converted.warnings()).singleElement().asString().contains("no template declares the queue chosen");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {StackName: s0, OutputName: Typo} | s0.Typo, which is not among that stack's outputs
            {StackName: s0}                   | requires a StackName and an OutputName
            s0.Arn                            | requires a StackName and an OutputName
            """)
    void aMistakenOutputGetsNoStandIn(String argument, String text) {
        convert(EXPORTING, CONSUMING.formatted("!GetStackOutput " + argument));

        assertThat(problems.lines()).singleElement().asString().contains(text);
    }

    @Test
    void outputsCannotFormACycle() {
        String output = "Outputs: {O: {Value: !GetAtt Q.QueueName}}";

        convert(
                queue("QueueName: " + outputOf("s1", "O")) + output,
                queue("QueueName: " + outputOf("s0", "O")) + output);

        assertThat(problems.lines().toString()).contains("depends on itself");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Region: !Ref 'AWS::Region'                  | orders
            Region: eu-west-1                           | west
            RoleArn: 'arn:aws:iam::444455556666:role/r' | theirs
            """)
    void theRegionAndTheRoleChooseAmongStacksWithOneName(String where, String name) {
        List.of("s0", "s1", "s2").forEach(stack -> parameters.put(stack + ".AWS::StackName", "shop"));
        parameters.putAll(Map.of("s0.AWS::Region", "eu-west-1", "s2.AWS::AccountId", "444455556666"));

        Converted converted = load(
                EXPORTING.replace("orders", "west"),
                EXPORTING,
                EXPORTING.replace("orders", "theirs"),
                CONSUMING.formatted("{'Fn::GetStackOutput': {StackName: shop, OutputName: Arn, " + where + "}}"));

        assertThat(at(converted, "/lambda").findValuesAsString("queue")).containsExactly(name);
    }

    @Test
    void aStacksOwnNameInAnotherRegionIsAnotherStack() {
        parameters.put("AWS::StackName", "shop");

        Converted converted =
                load(CONSUMING.formatted("!GetStackOutput {StackName: shop, OutputName: Arn, Region: eu-west-1}"));

        assertThat(converted.warnings()).singleElement().asString().contains("imported-shop-Arn stands in");
    }

    private static String outputOf(String stack, String output) {
        return "!GetStackOutput {StackName: %s, OutputName: %s}".formatted(stack, output);
    }

    @Test
    void aBrokenExportGetsNoStandIn() {
        convert(EXPORTING.replace("Q.Arn", "Typo.Arn"), CONSUMING.formatted("!ImportValue orders-arn"));

        assertThat(problems.lines()).singleElement().asString().contains("s0/template.yaml:2", "named Typo");
    }

    @Test
    void stacksKeepTheirOwnResourcesNamesAndParameters() {
        String named = queue("QueueName: !Sub '${AWS::StackName}-${P}'") + "Parameters: {P: {Type: String}}";
        parameters.putAll(Map.of("P", "all", "s3.P", "own"));

        Converted converted = load(queue(""), queue(""), named, named);

        assertThat(at(converted, "/sqs").findValuesAsString("name"))
                .containsExactly("s0-Q", "s1-Q", "s2-all", "s3-own");
        assertThat(converted.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "!ImportValue shop:orders, imported-shop-orders",
        "'!GetStackOutput {StackName: shop, OutputName: Orders}', imported-shop-Orders",
        "!Sub 'arn:aws:sqs:${AWS::Region}:${AWS::AccountId}:orders', orders"
    })
    void aQueueOfAnotherStackSuitsItsTrigger(String arn, String name) {
        Converted converted = load(CONSUMING.formatted(arn));

        assertThat(at(converted, "/sqs/externalQueues/0/VisibilityTimeout").asInt())
                .isEqualTo(90);
        assertThat(at(converted, "/sqs/externalQueues/0/name").asString()).isEqualTo(name);
        assertThat(converted.resources().get(0).environment().get("V")).endsWith(":999999999999:" + name);
        assertThat(converted.warnings()).singleElement().asString().contains(name);
    }

    @Test
    void aParentWarnsUntilItsChildIsGiven() {
        String parent =
                "Resources: {C: {Type: AWS::Serverless::Application, Properties: {Location: ./s1/template.yaml}}}";

        assertThat(load(parent).warnings()).singleElement().asString().contains("C is not loaded", "add its template");
        assertThat(load(parent, EXPORTING).warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            arn:aws:sns:eu-west-1:111122223333:t               | arn:aws:sns:us-east-1:999999999999:t
            arn:aws:lambda:eu-west-1:111122223333:function:f   | arn:aws:lambda:us-east-1:999999999999:function:f
            https://sqs.eu-west-1.amazonaws.com/111122223333/q | https://sqs.us-east-1.amazonaws.com/999999999999/q
            arn:aws:sns:eu-west-2:111122223333:t               | arn:aws:sns:eu-west-2:999999999999:t
            arn:aws:sns:eu-west-1:444455556666:t               | arn:aws:sns:eu-west-1:444455556666:t
            !Sub 'b-${AWS::AccountId}-${AWS::Region}'          | b-111122223333-eu-west-1
            arn:aws:sns:eu-west-1:111122223333                 | arn:aws:sns:us-east-1:999999999999
            https://sqs.eu-west-1.amazonaws.com/111122223333   | https://sqs.us-east-1.amazonaws.com/999999999999
            arn:aws:sns:eu-west-1:1111222233334:t              | arn:aws:sns:eu-west-1:1111222233334:t
            !Ref 'AWS::Region'                                 | eu-west-1
            !FindInMap [M, !Ref 'AWS::AccountId', k]           | found
            """)
    void onlyTheDeploymentsAddressesAreTranslated(String written, String expected) {
        parameters.putAll(DEPLOYMENT);

        Converted converted = load("""
                Mappings: {M: {'111122223333': {k: found}}}
                Resources:
                  F:
                    Type: AWS::Lambda::Function
                    Properties:
                      Environment:
                        Variables:
                          V: %s
                """.formatted(written));

        assertThat(converted.resources().get(0).environment()).containsEntry("V", expected);
    }

    @Test
    void aStackInAnotherPartitionHasItsDomainAndIsTranslated() {
        parameters.putAll(Map.of("AWS::AccountId", "111122223333", "AWS::Region", "eusc-de-east-1"));

        Converted converted = load("""
                Resources:
                  F:
                    Type: AWS::Lambda::Function
                    Properties:
                      Environment:
                        Variables:
                          PARTITION: !Sub '${AWS::Partition} ${AWS::URLSuffix}'
                          URL: https://sqs.eusc-de-east-1.amazonaws.eu/111122223333/q
                """);

        assertThat(converted.resources().get(0).environment())
                .containsEntry("PARTITION", "aws-eusc amazonaws.eu")
                .containsEntry("URL", "https://sqs.us-east-1.amazonaws.com/999999999999/q");
    }

    @Test
    void policiesAndDeadLetterQueuesAreTranslatedAndAnotherAccountsTopicNamesTheKeys() {
        String template = """
                Resources:
                  Q:
                    Type: AWS::SQS::Queue
                    Properties: {RedrivePolicy: {deadLetterTargetArn: 'arn:aws:sqs:eu-west-1:111122223333:dead'}}
                  S:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: 'arn:aws:sns:eu-west-1:111122223333:t', Protocol: sqs, Endpoint: !GetAtt Q.Arn}
                  P:
                    Type: AWS::SQS::QueuePolicy
                    Properties:
                      Queues: [!Ref Q]
                      PolicyDocument: {Statement: [{Principal: {AWS: [111122223333, 'arn:aws:iam::111122223333:root']}}]}
                """;
        assertThat(load(template).warnings()).singleElement().asString().contains("AWS::AccountId and AWS::Region");

        parameters.putAll(DEPLOYMENT);
        Converted converted = load(template);

        assertThat(at(converted, "").toString()).doesNotContain("111122223333", "eu-west-1");
        assertThat(at(converted, "/sqs/externalQueues/0/name").asString()).isEqualTo("dead");
        assertThat(converted.warnings()).hasSize(2).noneMatch(line -> line.contains("AWS::AccountId"));
    }

    @Test
    void anAccountMustBeTwelveDigits() {
        parameters.put("AWS::AccountId", "prod");
        convert(EXPORTING);

        assertThat(problems.lines()).singleElement().asString().contains("AWS::AccountId must be 12 digits");
    }

    @Test
    void filesShareOneBudget() {
        String large = queue("RedrivePolicy: [" + "!Ref P,".repeat(40) + "]") + "Parameters: {P: {Type: String}}";
        parameters.put("P", "x".repeat(100_000));
        load(large);

        convert(large, large, large);

        assertThat(problems.lines().toString()).contains("expands to too much data");
    }

    @ParameterizedTest
    @CsvSource({"2, depends on itself", "60, chain of more than"})
    void importsCannotLoopOrChainWithoutEnd(int files, String text) {
        convert(IntStream.range(0, files)
                .mapToObj(n -> queue("QueueName: !ImportValue e" + n)
                        + "Outputs: {O: {Value: !GetAtt Q.QueueName, Export: {Name: e%d}}}".formatted((n + 1) % files))
                .toArray(String[]::new));

        assertThat(problems.lines().toString()).contains(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"P=\"a b=c\" R=\"d\"", "P=\\\"a b=c\\\" R='d'"})
    void quotesFromSamconfigAreRemoved(String setting) {
        settings.setProperty("polyqueue.aws.template-parameters", setting);

        Converted converted =
                load(queue("QueueName: !Sub '${P}${R}'") + "Parameters: {P: {Type: String}, R: {Type: String}}");

        assertThat(at(converted, "/sqs/queues/0/name").asString()).isEqualTo("a b=cd");
    }

    @Test
    void skippedTagsShareOneWarning() {
        String tagged = queue("Tags: [{Key: a, Value: !ImportValue a}, {Key: b, Value: !ImportValue b}]");

        assertThat(load(tagged, tagged).warnings()).singleElement().asString().contains("skipping 4 tags", "Set a");
    }

    @Test
    void aQueuesUrlIsNoEndpoint() {
        convert("""
                Resources:
                  Q: {Type: AWS::SQS::Queue}
                  T: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: sqs, Endpoint: !Ref Q}]}}
                """);

        assertThat(problems.lines()).singleElement().asString().contains("Use !GetAtt");
    }

    @Test
    void aFunctionsDeadLetterQueueIsOnlyForAsynchronousInvocations() {
        Converted converted = load("""
                Resources:
                  Q: {Type: AWS::SQS::Queue}
                  F: {Type: AWS::Serverless::Function, Properties: {DeadLetterQueue: {TargetArn: !GetAtt Q.Arn}}}
                  G: {Type: AWS::Serverless::Function, Properties: {DeadLetterQueue: {TargetArn: !GetAtt Q.Arn}}}
                """);

        assertThat(converted.warnings())
                .singleElement()
                .asString()
                .contains("only after an asynchronous invocation", "1 more");
    }

    @Test
    void anImportedTopicIsFifoIfAnyOfItsQueuesIs() {
        String subscribing = """
                Resources:
                  Q: {Type: AWS::SQS::Queue, Properties: {FifoQueue: %s}}
                  S:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !ImportValue events, Protocol: sqs, Endpoint: !GetAtt Q.Arn}
                """;

        Converted converted = load(subscribing.formatted(false), subscribing.formatted(true));

        assertThat(at(converted, "/sns/topics").findValuesAsString("name")).containsExactly("imported-events.fifo");
    }

    @Test
    void aChildWarnsOfDefaultsThatItsParentOverrides() {
        String parent = """
                Resources:
                  Q: {Type: AWS::SQS::Queue}
                  C:
                    Type: AWS::Serverless::Application
                    Properties: {Location: s1/template.yaml, Parameters: {Delay: 60, Queue: !GetAtt Q.Arn}}
                """;
        String child = queue("DelaySeconds: !Ref Delay") + "Parameters: {Delay: {Default: 3}, Queue: {Type: String}}";
        assertThat(load(parent, child).warnings()).singleElement().asString().contains("its defaults", "Set Delay in");

        parameters.put("Delay", "60");

        assertThat(load(parent, child).warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"eu-west-1, 0", "us-west-2, 1", "us-east-1, 1"})
    void aTriggersQueueMustBeInItsFunctionsRegion(String region, int warnings) {
        parameters.putAll(DEPLOYMENT);

        Converted converted = load(CONSUMING.formatted("'arn:aws:sqs:" + region + ":111122223333:orders'"));

        assertThat(converted.warnings())
                .filteredOn(line -> line.contains("function's region"))
                .hasSize(warnings);
    }

    @Test
    void aMissingValueIsReportedOnceForEachStackThatNeedsIt() {
        String template = queue("DelaySeconds: !Ref P, VisibilityTimeout: !Ref P") + "Parameters: {P: {Type: String}}";

        convert(template, template);

        assertThat(problems.lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("Set P (or s0.P for this stack alone)"),
                        line -> assertThat(line).contains("Set P (or s1.P for this stack alone)"));
    }

    @Test
    void anUnknownConditionHidesOnlyItsOwnVariables() {
        Converted converted = load("""
                Parameters: {P: {Type: String}}
                Conditions: {C: !Equals [!Ref P, a]}
                Globals: {Function: {Environment: {Variables: {KEPT: a, REPLACED: a}}}}
                Resources:
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {Environment: !If [C, {Variables: {REPLACED: b}}, {Variables: {ADDED: b}}]}
                """);

        assertThat(converted.resources().get(0).environment()).containsOnlyKeys("KEPT");
        assertThat(converted.resources().get(0).unresolved()).containsOnlyKeys("REPLACED", "ADDED");
    }

    @Test
    void aTriggerInTheWrongAccountGetsAStandInEvenIfAQueueHasItsName() {
        parameters.putAll(DEPLOYMENT);

        Converted converted = load(EXPORTING, CONSUMING.formatted("'arn:aws:sqs:eu-west-1:444455556666:orders'"));

        assertThat(converted.warnings()).singleElement().asString().contains("is in another account");
        assertThat(at(converted, "/lambda").findValuesAsString("queue"))
                .containsExactly("orders-444455556666-eu-west-1");
    }

    @Test
    void standInsForLongNamesFitTheLimitAndStayApart() {
        String consuming = CONSUMING.formatted("'arn:aws:sqs:us-east-1:444455556666:" + "q".repeat(75) + ".fifo'");

        Converted converted = load(consuming, consuming, consuming.replace("4444", "7777"));

        assertThat(at(converted, "/sqs").findValuesAsString("name"))
                .hasSize(2)
                .allMatch(name -> name.length() <= 80 && name.endsWith(".fifo"));
    }

    @Test
    void aQueueOfAnotherStackAllowsOnlyItsTopicsAndOnlyIfNoPolicyNamesIt() {
        String subscribing = """
                Resources:
                  T:
                    Type: AWS::SNS::Topic
                    Properties: {Subscription: [{Protocol: sqs, Endpoint: !ImportValue orders}]}
                """;
        String denying = """
                Resources:
                  P:
                    Type: AWS::SQS::QueuePolicy
                    Properties:
                      Queues: [imported-orders]
                      PolicyDocument: {Statement: [{Effect: Deny, Resource: !ImportValue unknown}]}
                """;
        String policy = "/sqs/externalQueues/0/Policy";

        assertThat(at(load(subscribing), policy).toString()).contains("[\"arn:aws:sns:us-east-1:999999999999:T\"]");
        assertThat(at(load(subscribing, denying), policy)).isEmpty();
        assertThat(at(load(CONSUMING.formatted("!ImportValue orders")), policy)).isEmpty();
    }
}
