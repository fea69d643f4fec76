package dev.polyqueue.api.aws.cloudformation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The rules by which a template becomes a queue file. */
class CloudFormationConverterTest {

    private static final String ACCOUNT = "111122223333";

    /** Its line 2 names a queue. Nothing needs the parameter {@code Secret}, the condition {@code Odd} or the table. */
    private static final String NAMED = """
            Resources:
              Q: {Type: AWS::SQS::Queue, Properties: {QueueName: %s}}
              Other: {Type: AWS::SQS::Queue}
              Absent: {Type: AWS::SQS::Queue, Condition: IsProd}
              News: {Type: AWS::SNS::Topic, Properties: {TopicName: news}}
              Table: {Type: AWS::DynamoDB::Table, Condition: Odd, Properties: {TableName: !ImportValue table}}
            Parameters:
              Stage: {Type: String, Default: dev, AllowedValues: [dev, prod]}
              Teams: {Type: CommaDelimitedList, Default: "a, b"}
              Flag: {Type: String, Default: True}
              Secret: {Type: String}
              Stored: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /app/name}
            Mappings:
              Names: {dev: {queue: mapped}}
            Conditions:
              IsProd: !Equals [!Ref Stage, prod]
              IsDev: !Not [{Condition: IsProd}]
              Odd: !Equals [!Ref Secret, x]
              Either: !Or [!And [!Condition IsDev, !Equals [!Ref Flag, "true"]], !Condition Odd]
              Loop: !Not [!Condition Loop]
            """;

    /** Its line 2 subscribes the function to the topic. Further resources can be appended. */
    private static final String SUBSCRIBED = """
            Resources:
              S: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref T, Protocol: lambda, Endpoint: !GetAtt F.Arn}}
              T: {Type: AWS::SNS::Topic, Properties: {TopicName: news}}
              F: {Type: AWS::Lambda::Function, Properties: {FunctionName: audit}}
              OtherTopic: {Type: AWS::SNS::Topic}
              OtherFunction: {Type: AWS::Lambda::Function}
              Live: {Type: AWS::Lambda::Alias, Properties: {FunctionName: !Ref F}}
              Rule: {Type: AWS::Events::Rule}
            """;

    private static final String NOT_ALLOWED = "on AWS, the topic news could not invoke the function audit";

    private final MockEnvironment settings = new MockEnvironment();
    private final Problems problems = new Problems();

    private Converted convert(String text, Map<String, String> parameters) {
        Value file = Objects.requireNonNull(new YamlFile("t.yaml", problems).read(text), problems.lines()::toString);
        return new CloudFormationConverter()
                .convert(List.of(file), parameters, settings, (declared, isDefault) -> ACCOUNT, problems).stream()
                        .findFirst()
                        .orElse(Converted.unchanged(file));
    }

    private Converted load(String text) {
        Converted converted = convert(text, Map.of());
        assertThat(problems.lines()).isEmpty();
        return converted;
    }

    private static JsonNode at(Converted converted, String pointer) {
        return JsonMapper.shared().valueToTree(converted.queueFile().plain()).at(pointer);
    }

    private static String firstQueue(Converted converted) {
        return at(converted, "/sqs/queues/0/name").asString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Ref Stage                                                    | dev
            {Ref: 'AWS::AccountId'}                                       | 111122223333
            !Sub '${AWS::StackName}-${AWS::Region}-${Other.QueueName}'    | stack-us-east-1-Other
            !Sub ['${a}-${!b}', {a: !Ref Stage, unused: !Ref Secret}]     | dev-${b}
            !GetAtt News.TopicName                                        | news
            {'Fn::GetAtt': [Other, Arn]}                                  | arn:aws:sqs:us-east-1:111122223333:Other
            !Join ['-', [a, !Ref 'AWS::NoValue', 1]]                      | a-1
            !Join ['_', !Ref Teams]                                       | a_b
            !Select [3, !Split ['/', !Ref Other]]                         | 111122223333
            !Select ['0', [first, !Ref Secret]]                           | first
            !FindInMap [Names, !Ref Stage, queue]                         | mapped
            !FindInMap [Names, test, queue, {DefaultValue: fallback}]     | fallback
            !If [IsProd, !Ref Secret, dev]                                | dev
            !If [Either, a, b]                                            | a
            !If [IsDev, !Ref 'AWS::NoValue', b]                           | Q
            """)
    void resolvesOnlyWhatAQueueNeeds(String expression, String name) {
        assertThat(firstQueue(load(NAMED.formatted(expression)))).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Ref Secret                        | Secret
            !Ref Stored                        | Stored
            !ImportValue shared:name           | shared:name
            !GetAtt Table.Arn                  | Table.Arn
            !Sub '{{resolve:ssm:/${Stage}/q}}' | ssm:/dev/q
            """)
    void aMissingValueIsReportedWithItsLineAndCanBeSupplied(String expression, String key) {
        String template = NAMED.formatted(expression);
        assertThat(firstQueue(convert(template, Map.of(key, "given")))).isEqualTo("given");
        assertThat(problems.lines()).isEmpty();

        assertThat(at(convert(template, Map.of()), "/sqs").isMissingNode()).isTrue();
        assertThat(problems.lines())
                .singleElement()
                .asString()
                .startsWith("t.yaml:2:")
                .endsWith("POLYQUEUE_AWS_TEMPLATE_PARAMETERS=" + key + "=<value>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Ref Stag                      | has no parameter or resource named Stag
            !GetAtt Other.Url              | has no attribute Url
            !GetAtt Absent.QueueName       | its condition is false
            !GetAtt Q.QueueName            | the name of Q depends on itself
            !If [Loop, a, b]               | the condition Loop depends on itself
            !If [IsDev, a]                 | requires a list of 3 arguments
            !Select [2, [a, b]]            | has no item 2
            !FindInMap [Names, prod, a]    | no value for Names / prod / a
            [a]                            | must be a single value
            Other                          | the name Other is already used
            a, VisibilityTimeOut: 5        | did you mean "VisibilityTimeout"?
            a, copyTo: Other               | unknown key "copyTo"
            """)
    void templatesThatCloudFormationRefusesAreRefused(String expression, String text) {
        convert(NAMED.formatted(expression), Map.of());

        assertThat(problems.lines()).singleElement().asString().contains(text);
    }

    @Test
    void aTestsValuesOverrideTheSettingsWhichOverrideTheDefaults() {
        settings.setProperty("polyqueue.aws.template-parameters", "Stage=prod Teams=x,y Secret=two words");
        String template = NAMED.formatted("!Join ['-', [!Ref Stage, !Select [1, !Ref Teams], !Ref Secret]]");

        assertThat(firstQueue(load(template))).isEqualTo("prod-y-two words");
        Converted overridden = convert(template, Map.of("Secret", "s", "Stag", "typo"));
        assertThat(firstQueue(overridden)).isEqualTo("prod-y-s");
        assertThat(overridden.warnings()).containsExactly("t.yaml: the template has no parameter named Stag");
        convert(template, Map.of("Stage", "prd"));
        assertThat(problems.lines()).first().asString().contains("must be one of [dev, prod], not prd");
    }

    @Test
    void aGeneratedNameFitsTheLimitAndKeepsTheHash() {
        Converted converted = load("Resources: {%s1A2B3C4D: {Type: AWS::SQS::Queue, Properties: {FifoQueue: true}}}"
                .formatted("Q".repeat(100)));

        assertThat(firstQueue(converted)).hasSize(80).endsWith("Q1A2B3C4D.fifo");
    }

    @Test
    void readsJsonWithTabsAndYamlWithMergeKeys() {
        assertThat(firstQueue(load("\uFEFF{\n\t\"Resources\":\t{\n\t\t\"Q\": {\"Type\": \"AWS::SQS::Queue\"}\n\t}\n}")))
                .isEqualTo("Q");
        assertThat(at(load("""
                        Resources:
                          A: {Type: AWS::SQS::Queue, Properties: &shared {QueueName: a, DelaySeconds: 5}}
                          B: {Type: AWS::SQS::Queue, Properties: {<<: *shared, QueueName: b}}
                        """), "/sqs/queues/1/DelaySeconds").asInt()).isEqualTo(5);
    }

    @Test
    void aMissingValueInATagOrPolicyOnlyWarnsAndNeverWidensAccess() {
        String template = """
                Resources:
                  Role: {Type: AWS::IAM::Role}
                  Q:
                    Type: AWS::SQS::Queue
                    Properties:
                      KmsMasterKeyId: !ImportValue key
                      Tags: [{Key: team, Value: !ImportValue team}, {Key: build, Value: 007}]
                  P:
                    Type: AWS::SQS::QueuePolicy
                    Properties:
                      Queues: [!Ref Q]
                      PolicyDocument:
                        Statement:
                          - {Effect: Allow, Principal: {AWS: !GetAtt Role.Arn}}
                          - {Effect: %s, Principal: {AWS: !ImportValue partner}}
                """;

        Converted allowing = load(template.formatted("Allow"));
        assertThat(at(allowing, "/sqs/queues/0/tags")).hasToString("{\"build\":\"007\"}");
        assertThat(at(allowing, "/sqs/queues/0/Policy/Statement").findValuesAsString("AWS"))
                .containsExactly("arn:aws:iam::111122223333:role/Role");
        assertThat(allowing.warnings())
                .satisfiesExactly(
                        tag -> assertThat(tag).startsWith("t.yaml:7:").contains("skipping a tag"),
                        policy -> assertThat(policy).startsWith("t.yaml:15:").contains("partner"));
        assertThat(at(load(template.formatted("Deny")), "/sqs/queues/0/Policy").isMissingNode())
                .isTrue();
    }

    @Test
    void namesEachSourceThatIsNotEmulatedButNothingThatOnlyWatches() {
        Converted converted = load("""
                Resources:
                  Q: {Type: AWS::SQS::Queue, Properties: {QueueName: q}}
                  T: {Type: AWS::SNS::Topic}
                  Rule: {Type: AWS::Events::Rule, Properties: {Targets: [{Arn: !GetAtt Q.Arn}]}}
                  Bucket:
                    Type: AWS::S3::Bucket
                    Properties:
                      NotificationConfiguration:
                        QueueConfigurations: [{Queue: !Sub 'arn:aws:sqs:${AWS::Region}:${AWS::AccountId}:q'}]
                  Nested: {Type: AWS::CloudFormation::Stack, Properties: {Parameters: {Topic: !Ref T, A: !Ref Typo}}}
                  Alarm: {Type: AWS::CloudWatch::Alarm, Properties: {Dimensions: [{Value: !GetAtt Q.QueueName}]}}
                  Role: {Type: AWS::IAM::Role, Properties: {Policies: [{Resource: !GetAtt Q.Arn}]}}
                  Stream:
                    Type: AWS::Lambda::EventSourceMapping
                    Properties: {EventSourceArn: !ImportValue stream, StartingPosition: LATEST, FunctionName: f}
                """);

        assertThat(converted.warnings())
                .satisfiesExactly(
                        rule -> assertThat(rule).contains("Rule (AWS::Events::Rule) sends to the queue q"),
                        bucket -> assertThat(bucket).contains("Bucket (AWS::S3::Bucket) sends to the queue q"),
                        stack -> assertThat(stack).contains("the nested stack Nested is not loaded"));
        assertThat(converted.summary())
                .startsWith("Loaded 1 queue, 1 topic from t.yaml. Skipped 1 AWS::CloudFormation::Stack, ");
    }

    @Test
    void samEventsAndConnectorsBecomeWhatSamGenerates() {
        Converted converted = load("""
                Transform: AWS::Serverless-2016-10-31
                Globals: {Function: {Timeout: 20, Environment: {Variables: {A: global, B: global}}}}
                Resources:
                  Audit: {Type: AWS::SQS::Queue}
                  Table: {Type: AWS::DynamoDB::Table, Properties: {TableName: first, TableName: orders}}
                  T:
                    Type: AWS::SNS::Topic
                    Connectors: {ToAudit: {Properties: {Destination: {Id: Audit}, Permissions: [Write]}}}
                  F:
                    Type: AWS::Serverless::Function
                    Properties:
                      Environment: {Variables: {B: !GetAtt FRole.Arn, C: !Ref Typo, E: !Ref Table, D: !Ref 'AWS::NoValue'}}
                      Events:
                        News: {Type: SNS, Properties: {Topic: !Ref T, SqsSubscription: true}}
                        Web: {Type: Api, Properties: {Path: !ImportValue path}}
                  G:
                    Type: AWS::Serverless::Function
                    IgnoreGlobals: '*'
                    Properties: {Events: {News: {Type: SNS, Properties: {Topic: !Ref T}}}}
                """);

        assertThat(at(converted, "/sqs/queues").findValuesAsString("name")).containsExactly("Audit", "FNewsQueue");
        assertThat(at(converted, "/sqs/queues").findValuesAsString("aws:SourceArn"))
                .containsExactly("arn:aws:sns:us-east-1:111122223333:T", "arn:aws:sns:us-east-1:111122223333:T");
        assertThat(at(converted, "/sns").findValuesAsString("Protocol")).containsExactly("sqs", "lambda");
        assertThat(at(converted, "/lambda").findValuesAsString("Timeout")).containsExactly("3", "20");
        assertThat(at(converted, "/lambda").findValuesAsString("queue")).containsExactly("FNewsQueue");
        TemplateResource function = converted.resources().get(0);
        assertThat(function.environment())
                .isEqualTo(Map.of("A", "global", "E", "orders", "B", "arn:aws:iam::111122223333:role/FRole"));
        assertThat(function.unresolved()).containsOnlyKeys("C");
        assertThat(converted.resources())
                .filteredOn(resource -> resource.kind() == TemplateResource.Kind.FUNCTION)
                .extracting(TemplateResource::timeoutSeconds)
                .containsExactly(20, 3);
        assertThat(converted.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Queue: !Ref Q                                  | must be the ARN of a queue
            Queue: !GetAtt Q.Arn, StartingPosition: LATEST | unknown key "StartingPosition"
            Queue: !GetAtt Typo.Arn                        | no parameter or resource named Typo
            """)
    void anEventThatCannotBeDeployedIsRefused(String properties, String text) {
        convert("""
                Resources:
                  Q: {Type: AWS::SQS::Queue}
                  F: {Type: AWS::Serverless::Function, Properties: {Events: {E: {Type: SQS, Properties: {%s}}}}}
                """.formatted(properties), Map.of());

        assertThat(problems.lines())
                .singleElement()
                .asString()
                .startsWith("t.yaml:3:")
                .contains(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Ref T                                   | true                             | FEQueue.fifo
            {Ref: T}                                 | 'true'                           | FEQueue.fifo
            !GetAtt T.TopicArn                       | !Ref Fifo                        | FEQueue.fifo
            {'Fn::GetAtt': [T, TopicArn]}            | !If [Always, true, false]        | FEQueue.fifo
            !Ref T                                   | false                            | FEQueue
            !Ref T                                   | !If [Always, false, true]        | FEQueue
            !Ref T                                   | !Ref 'AWS::NoValue'              | FEQueue
            !Sub '${T}'                              | true                             | FEQueue
            !If [Always, !Ref T, !Ref T]             | true                             | FEQueue
            !Ref Arn                                 | true                             | FEQueue
            """)
    void samsQueueIsFifoOnlyIfTheEventRefersToAFifoTopic(String topic, String fifo, String name) {
        Converted converted = load("""
                Parameters:
                  Fifo: {Type: String, Default: true}
                  Arn: {Type: String, Default: 'arn:aws:sns:us-east-1:111122223333:T.fifo'}
                Conditions: {Always: !Equals [a, a]}
                Resources:
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {Events: {E: {Type: SNS, Properties: {Topic: %s, SqsSubscription: true}}}}
                  T: {Type: AWS::SNS::Topic, Properties: {FifoTopic: %s}}
                """.formatted(topic, fifo));

        assertThat(firstQueue(converted)).isEqualTo(name);
        assertThat(converted.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a, FifoQueue: false                                      | true
            a, FifoQueue: 'False'                                    | true
            a, FifoQueue: !If [IsProd, true, false]                  | true
            a, FifoQueue: !If [IsProd, true, !Ref 'AWS::NoValue']    | false
            a.fifo, FifoQueue: !Ref Flag                             | false
            """)
    void aQueueThatSaysItIsNotFifoGetsAWarning(String properties, boolean warns) {
        assertThat(load(NAMED.formatted(properties)).warnings())
                .hasSize(warns ? 1 : 0)
                .allMatch(line -> line.startsWith("t.yaml:2:") && line.contains("Unknown Attribute FifoQueue"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Serverless | !Ref F.DestinationTopic                    | Set F.DestinationTopic in
            Serverless | !Sub '${F.DestinationQueue}'               | Set F.DestinationQueue in
            Serverless | !GetAtt [F.DestinationQueue, Arn]          | Set F.DestinationQueue.Arn in
            Serverless | !Sub '${F.Version.Version}'                | Set F.Version.Version in
            Serverless | !Ref F.DestinationTopics                   | has no attribute DestinationTopics
            Lambda     | !Ref F.DestinationTopic                    | has no attribute DestinationTopic
            """)
    void whatSamGeneratesForAFunctionCanBeSuppliedUnlessItIsMisspelled(String service, String expression, String text) {
        convert(queues(1, expression) + "\n  F: {Type: AWS::" + service + "::Function}", Map.of());

        assertThat(problems.lines()).singleElement().asString().contains(text);
    }

    @Test
    void aVariableNamesTheKeyThatSuppliesADestination() {
        assertThat(load(functions(1, "{Variables: {A: !Ref F0.DestinationTopic}}"))
                        .resources()
                        .get(0)
                        .unresolved())
                .hasEntrySatisfying("A", value -> assertThat(value.reason()).contains("Set F0.DestinationTopic"));
    }

    private void assertWarnsOfThePermission(String template, boolean warns) {
        String conditions = "\nConditions: {Never: !Equals [a, b], Unknown: !Equals [!ImportValue a, b]}";
        Converted converted = load(template + conditions);
        assertThat(converted.blockedRoutes()).hasSize(warns ? 1 : 0);
        assertThat(converted.warnings())
                .filteredOn(line -> line.contains("AWS::Lambda::Permission"))
                .hasSize(warns ? 1 : 0)
                .allMatch(line -> line.startsWith("t.yaml:2:") && line.contains(NOT_ALLOWED));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Ref F                       | sns.amazonaws.com             | !Ref T                               | false
            !GetAtt F.Arn                | sns.amazonaws.com             | !Ref 'AWS::NoValue'                  | false
            audit                        | '*'                           | 'arn:aws:sns:eu-west-1:1:news'       | false
            '111122223333:function:audit' | sns.ap-east-1.amazonaws.com  | !GetAtt T.TopicArn                   | false
            !Ref Live                    | !Sub 'sns.${AWS::URLSuffix}'  | 'arn:aws:sns:*:*:stack-*'            | false
            !Sub '${F}:live'             | sns.amazonaws.com             | '*'                                  | false
            !Sub 'function:${F}'         | sns.amazonaws.com             | !Ref T                               | false
            '111122223333:audit'         | sns.amazonaws.com             | !Ref T                               | false
            !ImportValue f               | sns.amazonaws.com             | !Ref T                               | false
            !Ref F                       | !ImportValue p                | !Ref T                               | false
            !Ref F                       | sns.amazonaws.com             | '{{resolve:ssm:/topic}}'             | false
            !Ref OtherFunction           | sns.amazonaws.com             | !Ref T                               | true
            audit-2                      | sns.amazonaws.com             | !ImportValue t                       | true
            !Ref F                       | events.amazonaws.com          | !GetAtt Rule.Arn                     | true
            !Ref F                       | sns.amazonaws.com             | !Ref OtherTopic                      | true
            !ImportValue f               | sns.amazonaws.com             | 'arn:aws:sns:us-east-1:1:news-2'     | true
            """)
    void aPermissionMustFitTheFunctionTheServiceAndTheTopic(
            String function, String principal, String source, boolean warns) {
        assertWarnsOfThePermission(SUBSCRIBED + """
                  P:
                    Type: AWS::Lambda::Permission
                    Properties: {Action: 'lambda:InvokeFunction', FunctionName: %s, Principal: %s, SourceArn: %s}
                """.formatted(function, principal, source), warns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Type: AWS::Lambda::Permission, Properties: {Action: 'lambda:*'}                            | false
            Type: AWS::Lambda::Permission, Properties: {Action: 'lambda:invokeFunction'}               | false
            Type: AWS::Lambda::Permission, Properties: {Action: 'lambda:InvokeFunctionUrl'}            | true
            Type: AWS::Lambda::Permission, Properties: {'Fn::Transform': {Name: 'AWS::Include'}}       | false
            Type: AWS::Serverless::Function, Properties: {Events: {'Fn::Transform': {Name: M}}}        | false
            Type: AWS::SNS::Topic, Connectors: {'Fn::ForEach::All': []}                                | false
            Type: AWS::SNS::Topic, Connectors: !If [Never, {}, {'Fn::ForEach::All': []}]               | false
            Type: AWS::Serverless::Connector, Properties: !If [Unknown, {}, {}]                        | false
            Type: AWS::Serverless::Api, Properties: {DefinitionBody: {'Fn::Transform': {Name: M}}}     | true
            Type: AWS::Lambda::Permission, Condition: Unknown                                          | false
            Type: AWS::Lambda::Permission, Condition: Never                                            | true
            Type: AWS::Lambda::ResourcePolicy                                                          | false
            Type: AWS::CloudFormation::Stack                                                           | false
            Type: AWS::CloudFormation::Stack, Condition: Never                                         | true
            Type: AWS::Serverless::Application                                                         | false
            Type: AWS::CloudFormation::CustomResource                                                  | false
            Type: Custom::Grant                                                                        | false
            Type: Shop::Lambda::Grant::MODULE                                                          | false
            'Fn::Transform': {Name: 'AWS::Include'}                                                    | false
            Type: AWS::IAM::Role                                                                       | true
            """)
    void whateverMightGrantThePermissionPreventsTheWarning(String resource, boolean warns) {
        assertWarnsOfThePermission(SUBSCRIBED + "  R: {" + resource + "}", warns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Transform: [AWS::LanguageExtensions, AWS::Serverless-2016-10-31] | true
            Transform: [AWS::Serverless-2016-10-31, AddPermissions]          | false
            Transform: {Name: 'AWS::Include'}                                | false
            'Fn::Transform': {Name: 'AWS::Include'}                          | false
            """)
    void aMacroMightGrantThePermission(String transform, boolean warns) {
        assertWarnsOfThePermission(SUBSCRIBED + transform, warns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {Id: T}                                         | {Id: F}                                          | false
            {Id: T}                                         | [{Id: OtherFunction}, {Id: F, Qualifier: live}]  | false
            {Type: AWS::SNS::Topic, Arn: !Ref T}            | {Type: AWS::Lambda::Function, Arn: !Ref Live}    | false
            {Type: AWS::SNS::Topic, Arn: !ImportValue t}    | {Id: F}                                          | false
            {Id: T}                                         | !ImportValue unknown                             | false
            {Id: T}                                         | !If [Never, {Id: OtherFunction}, {Id: F}]        | false
            {Id: T}                                         | !If [Never, {Id: F}, {Id: OtherFunction}]        | true
            {Id: T}                                         | {Id: OtherFunction}                              | true
            {Id: T}                                         | {Type: AWS::SQS::Queue, Arn: !ImportValue q}     | true
            {Id: OtherTopic}                                | {Id: F}                                          | true
            {Id: Rule}                                      | {Id: F}                                          | true
            {Type: AWS::Events::Rule, Arn: !ImportValue r}  | {Id: F}                                          | true
            {Id: F}                                         | {Id: T}                                          | true
            """)
    void aConnectorFromTheTopicToTheFunctionGrantsThePermission(String source, String destination, boolean warns) {
        String connector = "  C: {Type: AWS::Serverless::Connector, Properties: {Source: %s, Destination: %s}}";

        assertWarnsOfThePermission(SUBSCRIBED + connector.formatted(source, destination), warns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            news}         | news}, Connectors: {C: {Properties: {Destination: {Id: F}}}}                  | false
            !GetAtt F.Arn | !GetAtt F.Alias.AliasArn                                                      | true
            !GetAtt F.Arn | !GetAtt F.Version.FunctionArn                                                 | true
            !GetAtt F.Arn | !Ref Live                                                                     | true
            !GetAtt F.Arn | 'arn:aws:lambda:us-east-1:111122223333:function:audit:live'                   | true
            !GetAtt F.Arn | 'arn:aws:lambda:us-east-1:111122223333:function:undeclared'                   | false
            !GetAtt F.Arn | 'arn:aws:lambda:us-east-1:444455556666:function:audit'                        | false
            S: {          | S: {Condition: Never,                                                         | false
            """)
    void onlyASubscriptionOfADeclaredFunctionIsChecked(String part, String replacement, boolean warns) {
        assertWarnsOfThePermission(SUBSCRIBED.replace(part, replacement + " "), warns);
    }

    @ParameterizedTest
    @CsvSource({"Topic: !Ref T, false", "Topic: !Ref OtherTopic, true", "'Topic: !Ref T, SqsSubscription: true', true"})
    void anSnsEventAllowsOnlyItsOwnTopic(String event, boolean warns) {
        assertWarnsOfThePermission(
                SUBSCRIBED.replace(
                        "Lambda::Function, Properties: {",
                        "Serverless::Function, Properties: {Events: {E: {Type: SNS, Properties: {" + event + "}}}, "),
                warns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Ref 'AWS::NoValue'            | shop-T-1A2B3C4D5E6F     | false
            !Sub '${AWS::StackName}-news'  | shop-news               | false
            shop-news                      | ${AWS::StackName}-news  | false
            !Ref 'AWS::NoValue'            | other                   | true
            !Sub '${AWS::StackName}-news'  | shop-other              | true
            shop-news                      | shop-news-2             | true
            """)
    void aPermissionMayUseTheRealNameOfATopicWhoseNameIsOnlyAGuess(String name, String allowed, boolean warns) {
        String permission = """
                  P:
                    Type: AWS::Lambda::Permission
                    Properties: {FunctionName: audit, SourceArn: !Sub 'arn:aws:sns:us-east-1:111122223333:%s'}
                """.formatted(allowed);

        assertThat(load(SUBSCRIBED.replace("news", name) + permission).warnings())
                .hasSize(warns ? 1 : 0)
                .allMatch(line -> line.contains("AWS::Lambda::Permission"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            !Ref T | !Ref P | !Ref T  | CHANGE_ME                                       | false
            !Ref T | !Ref F | !Ref P  | arn:aws:sns:us-east-1:111122223333:example      | false
            !Ref P | !Ref F | !Ref T  | arn:aws:sns:us-east-1:111122223333:example      | false
            !Ref T | !Ref P | !Ref T  | OtherFunction                                   | true
            !Ref T | !Ref F | !Ref P  | arn:aws:sns:us-east-1:111122223333:OtherTopic   | true
            """)
    void aDefaultThatNamesNothingInTheTemplateMayStandForAnything(
            String topic, String function, String source, String fallback, boolean warns) {
        assertWarnsOfThePermission(
                SUBSCRIBED.replace("!Ref T", topic) + """
                  Allow: {Type: AWS::Lambda::Permission, Properties: {FunctionName: %s, SourceArn: %s}}
                Parameters: {P: {Type: String, Default: '%s'}}
                """.formatted(function, source, fallback), warns);
    }

    @Test
    void aPermissionIsNotReportedAsSkipped() {
        String template = SUBSCRIBED + """
                  P: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !Ref F}}
                  R: {Type: AWS::IAM::Role}
                """;

        assertThat(load(template).summary()).contains("1 AWS::IAM::Role").doesNotContain("Permission");
    }

    @Test
    void aValueThatOnlyAPermissionNeedsCanBeSupplied() {
        String template =
                SUBSCRIBED + "  P: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !ImportValue f}}";

        assertThat(convert(template, Map.of("f", "other")).warnings())
                .singleElement()
                .asString()
                .contains(NOT_ALLOWED);
    }

    @Test
    void aPermissionThatExpandsToTooMuchDataDoesNotKeepATemplateFromLoading() {
        String name = "!Join [" + "x".repeat(100_000) + ", [" + "a,".repeat(20) + "a]]";

        assertWarnsOfThePermission(
                SUBSCRIBED + "  P: {Type: AWS::Lambda::Permission, Properties: {FunctionName: " + name + "}}", false);
    }

    @Test
    void serverlessYmlIsAnsweredWithTheCommandThatMakesATemplate() {
        convert("service: shop\nprovider: {name: aws}\nresources: {Resources: {}}", Map.of());

        assertThat(problems.lines()).singleElement().asString().contains("serverless package");
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private static String queues(int count, String name) {
        return "Resources:\n"
                + lines(
                        count,
                        n -> "  Q%d: {Type: AWS::SQS::Queue, Properties: {QueueName: %s}}"
                                .formatted(n, name.replace("NEXT", "Q" + (n + 1))))
                + "\n  Q" + count + ": {Type: AWS::SQS::Queue}";
    }

    private static String functions(int count, String environment) {
        return "Globals: {Function: {Environment: " + environment + "}}\nResources:\n"
                + lines(count, n -> "  F" + n + ": {Type: AWS::Serverless::Function}");
    }

    static Stream<String> explosions() {
        String large = "x".repeat(100_000);
        String controls = "\nParameters: {P: {Type: String, Default: \"" + "\\a".repeat(50_000) + "\"}}";
        String named = "\n  Big: {Type: AWS::SQS::Queue, Properties: {QueueName: " + large + "}}";
        String keys = lines(5_000, n -> "k" + n + ": 0,").replace("\n", " ");
        String removed = "x: !Ref 'AWS::NoValue'"; // leaves a mapping that is a call
        String cycle =
                "\nMappings: {M: {a: {b: {%s, 'Fn::Sub': ['${v}', {v: {%<s, 'Fn::FindInMap': [M, a, b]}, %s}]}}}}";
        return Stream.of(
                queues(1, "!Sub ['" + "${v}".repeat(1_000) + "', {v: !Sub ['', {" + keys + "}]}]"),
                queues(1, "!FindInMap [M, a, b]") + cycle.formatted(removed, keys),
                "Mappings: {M: {a: {b: {? " + large + large + ": 0}}}}\nResources:\n"
                        + lines(200, n -> "  Q" + n + ": {Type: AWS::SQS::Queue, Properties: !FindInMap [M, a, b]}"),
                queues(1, "!ToJsonString [" + "!Ref P,".repeat(6) + "]") + controls,
                queues(1, "!ToJsonString [".repeat(20) + "x" + "]".repeat(20)),
                queues(30, "NEXT, RedrivePolicy: {a: !Ref P}") + controls,
                queues(1, "!Sub '" + "${Big.Arn}".repeat(20) + "'") + named,
                queues(1, "!Join [" + large + ", [" + "a,".repeat(20) + "a]]"),
                queues(1, large.repeat(11)),
                functions(200, "{Variables: {A: !" + large + " a}}"),
                queues(40, "!Sub '${NEXT.QueueName}${NEXT.QueueName}'"),
                queues(40, "!Join ['', [!GetAtt NEXT.QueueName, !GetAtt NEXT.QueueName]]"),
                queues(2_000, "!GetAtt NEXT.QueueName"),
                queues(1, "!Join [" + large + ", !Split [x, " + large + "]]"),
                queues(1, "!Join [" + large + ", [" + "a,".repeat(5_000) + "a]]"),
                queues(1, "!Split [" + large + ", " + large + "]"),
                queues(1, "a, RedrivePolicy: [" + "!Ref Big,".repeat(5_000) + "]")
                        + "\n  Big: {Type: AWS::SQS::Queue, Properties: {QueueName: " + large + "}}",
                queues(1, "!Sub ['${a}${a}', {a: ".repeat(60) + "x" + "}]".repeat(60)),
                queues(1, "!FindInMap [M, a, b]") + "\nMappings: {M: {a: {b: !FindInMap [M, a, b]}}}");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("explosions")
    void growthAndCyclesAreBounded(String template) {
        convert(template, Map.of());

        assertThat(List.of("expands to too much data", "chain of more than", "depends on itself"))
                .anyMatch(problems.lines().toString()::contains);
    }

    @Test
    void toJsonStringEscapesWhatItResolves() {
        assertThat(firstQueue(load(NAMED.formatted("!ToJsonString {a: [!Ref Stage, 1, \"\\a\"]}"))))
                .isEqualTo("{\"a\":[\"dev\",1,\"\\u0007\"]}");
    }

    @Test
    void errorsAreShortenedAndCapped() {
        convert(
                queues(500, "!Ref P") + "\nParameters: {P: {Type: String, AllowedValues: [a]}}",
                Map.of("P", "x".repeat(5_000)));

        assertThat(problems.lines()).hasSize(101).allMatch(line -> line.length() < 300);
        assertThat(problems.lines().get(0)).startsWith("t.yaml:2:").contains("must be one of [a], not xxx", "x...x");
        assertThat(problems.lines().get(100)).matches("t.yaml:102:\\d+: only the first 100 problems are listed");
    }

    @Test
    void warningsNotesAndReasonsAreShortenedAndCapped() {
        String missing = "!ImportValue " + "x".repeat(2_000);
        String queue = "  Q%d: {Type: AWS::SQS::QueuePolicy, Properties: {Queues: [" + missing + "]}}";
        String other = "  R%d: {Type: " + "T".repeat(200) + "%<d}";

        Converted converted =
                load(functions(1, missing) + "\n" + lines(150, queue::formatted) + "\n" + lines(100, other::formatted));

        assertThat(converted.warnings()).hasSize(101).allMatch(line -> line.length() < 1_100);
        assertThat(converted.warnings().get(0)).contains("skipping the policy").endsWith("x=<value>");
        assertThat(converted.summary()).hasSizeLessThan(9_000);
        assertThat(converted
                        .resources()
                        .get(0)
                        .unresolved()
                        .get(TemplateResource.UNNAMED)
                        .reason())
                .hasSizeLessThan(1_100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Condition: %s, Properties: {Events: {E: *event}}", "Properties: {Events: {%s: *event}}"})
    void namesThatSamWouldRepeatAreBounded(String function) {
        convert("""
                Metadata: &event {Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}
                Resources:
                  Q: {Type: AWS::SQS::Queue}
                  F: {Type: AWS::Serverless::Function, %s}
                """.formatted(function.formatted("x".repeat(300))), Map.of());

        assertThat(problems.lines()).singleElement().asString().contains("must have at most 255 characters");
    }
}
