package dev.polyqueue.api.aws.cloudformation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

/** A mistyped template is refused, and one with something new in it is not. */
class TemplateCheckerTest {

    private static final String VALID = """
            Transform: AWS::Serverless-2016-10-31
            Parameters:
              Name: {Type: String, Default: orders.fifo}
            Globals:
              Function:
                MemorySize: 256
            Resources:
              Orders:
                Type: AWS::SQS::Queue
                Properties:
                  QueueName: !Ref Name
                  FifoQueue: true
                  Tags: [{Key: team, Value: shop}]
              Billing:
                Type: AWS::Serverless::Function
                Properties:
                  Timeout: 30
                  Environment:
                    Variables:
                      TABLE: bills
                  Events:
                    Order:
                      Type: SQS
                      Properties:
                        Queue: !GetAtt Orders.Arn
                        BatchSize: 5
              Other: {Type: AWS::S3::Bucket}
            Outputs:
              Url: {Value: !Ref Orders, Export: {Name: url}}
            """;

    private final Problems problems = new Problems();

    private Converted convert(String text) {
        Value file = Objects.requireNonNull(new YamlFile("t.yaml", problems).read(text), problems.lines()::toString);
        return new CloudFormationConverter()
                .convert(List.of(file), Map.of(), new MockEnvironment(), AccountMapping.AS_DECLARED, problems)
                .get(0);
    }

    /** In both parts, {@code ~} is a line break, and {@code >} is a level of indentation. */
    private static String edited(String part, String replacement) {
        String old = part.replace("~", "\n").replace(">", "  ");
        assertThat(VALID).containsOnlyOnce(old);
        return VALID.replace(old, replacement.replace("~", "\n").replace(">", "  "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AWS::SQS::Queue           | AWS::SQS::queue             | 9:11: unknown resource type "AWS::SQS::queue"; did you mean "AWS::SQS::Queue"?
            AWS::SQS::Queue           | AWS:SQS:Queue               | did you mean "AWS::SQS::Queue"?
            AWS::SQS::Queue           | SQS::Queue                  | did you mean "AWS::SQS::Queue"?
            AWS::SQS::Queue           | AWS::Sqs::Qeue              | did you mean "AWS::SQS::Queue"?
            AWS::SQS::Queue           | AWS::SNS::Queue             | did you mean "AWS::SQS::Queue"?
            AWS::SQS::Queue           | 'AWS::SQS::Queue '          | did you mean "AWS::SQS::Queue"?
            Serverless::Function      | Severless::Function         | did you mean "AWS::Serverless::Function"?
            Type: AWS::SQS            | type: AWS::SQS              | 9:5: unknown key "type"; did you mean "Type"?
            Queue~>>Properties        | Queue~>>properties          | 10:5: unknown key "properties"; did you mean "Properties"?
            Queue~>>Properties        | Queue~>>Settings            | 10:5: unknown key "Settings"; valid keys for a resource are Type,
            Queue~>>Properties        | Queue~>Properties           | 10:3: "Properties" is read as a resource, but has no Type
            >>>Tags                   | >>Tags                      | 13:5: "Tags" must be indented directly under Properties
            FifoQueue: true           | DependsOn: Other            | 12:7: unknown key "DependsOn"
            FifoQueue: true           | DeadLetterQueue: x          | unknown key "DeadLetterQueue"
            FifoQueue: true           | Retention: 60               | did you mean "MessageRetentionPeriod"?
            Value: shop               | value: shop                 | did you mean "Value"?
            Other:                    | my-topic: {Type: AWS::SNS::Topic}~>Other: | 27:3: the logical ID "my-topic" must consist of
            Timeout: 30               | timeout: 30                 | 17:7: unknown key "timeout"; did you mean "Timeout"?
            Timeout: 30               | Name: billing               | did you mean "FunctionName"?
            Timeout: 30               | memory: 1                   | did you mean "MemorySize"?
            Environment               | Enviroment                  | did you mean "Environment"?
            Variables                 | variables                   | did you mean "Variables"?
            >>>>>TABLE                | >>>>TABLE                   | 20:9: "TABLE" must be indented directly under Variables
            TABLE: bills              | - TABLE: bills              | Variables must be a mapping, not a list
            >>>Events                 | >>Events                    | 21:5: "Events" must be indented directly under Properties
            Events                    | Event                       | did you mean "Events"?
            Serverless::Function      | Lambda::Function            | 21:7: unknown key "Events"
            >>>>Order:                | >>>Order:                   | 22:7: "Order" must be indented directly under Events
            >>>>Order:                | >>>- Order:                 | Events must be a mapping, not a list
            Type: SQS                 | Type: Sqs                   | 23:17: unknown event type "Sqs"; did you mean "SQS"?
            Type: SQS                 | Type: SQSEvent              | did you mean "SQS"?
            Type: SQS                 | Typ: SQS                    | did you mean "Type"?
            >>>>>>BatchSize           | >>>>>BatchSize              | 26:11: "BatchSize" must be indented directly under Properties
            Queue: !GetAtt            | queue: !GetAtt              | did you mean "Queue"?
            Queue: !GetAtt            | EventSourceArn: !GetAtt     | 25:13: unknown key "EventSourceArn"
            Queue: !GetAtt Orders.Arn | Enabled: true               | 22:9: Order requires the property "Queue"
            FifoQueue: true           | VisibilityTimeoutSeconds: 9 | unknown key "VisibilityTimeoutSeconds"
            BatchSize: 5              | MaximumConcurrency: 5       | unknown key "MaximumConcurrency"
            BatchSize: 5              | FilterCriteria:~>>>>>>Filters: [{Pattern: x}] | unknown key "Filters"
            Timeout: 30               | VisibilityTimeout: 30       | 17:7: unknown key "VisibilityTimeout"
            Timeout: 30               | BatchSize: 3                | 17:7: unknown key "BatchSize"
            Events:                   | Events:~>>>>N: {Type: SNS, Properties: {Topic: t, RawMessageDelivery: true}} | unknown key "RawMessageDelivery"
            TABLE: bills              | TABLE: bills~>>>>STAGE: dev | 21:9: "STAGE" must be indented directly under Variables
            TABLE: bills              | TABLE: bills~>>>>Timeout: 9 | 21:9: "Timeout" must be indented directly under Properties
            TABLE: bills              | Events: {A: {Type: SQS}}    | 20:11: "Events" must be indented directly under Properties
            MemorySize: 256           | Environment: {Variables: {A: b}, Timeout: 9} | "Timeout" must be indented directly under Function
            Globals                   | Global                      | 4:1: unknown key "Global"; did you mean "Globals"?
            >Function:                | >Functions:                 | did you mean "Function"?
            >>MemorySize              | >MemorySize                 | 6:3: "MemorySize" must be indented directly under Function
            MemorySize: 256           | TimeOut: 9                  | did you mean "Timeout"?
            Default                   | default                     | did you mean "Default"?
            Export                    | Exports                     | did you mean "Export"?
            Resources                 | resources                   | 7:1: unknown key "resources"; did you mean "Resources"?
            Outputs                   | T: {Type: AWS::SNS::Topic}~Outputs | 28:1: "T" must be indented directly under Resources
            Url:                      | T: {Type: AWS::SNS::Topic}~>Url:   | "T" must be indented directly under Resources
            S3::Bucket                | S3::Bucket, T: {Type: AWS::SNS::Topic} | "T" must be indented directly under Resources
            S3::Bucket                | SQS::QueuePolicy, Properties: {Queue: a} | did you mean "Queues"?
            """)
    void aMistakeIsNamedWithItsPosition(String part, String replacement, String message) {
        convert(edited(part, replacement));

        assertThat(problems.lines())
                .singleElement()
                .asString()
                .matches("t\\.yaml:\\d+:\\d+: .*")
                .contains(message);
    }

    @Test
    void eachPropertyBesideAnEmptyPropertiesKeyIsReported() {
        convert(VALID.replaceAll("(?m)^  (    (QueueName|FifoQueue|Tags))", "$1"));

        assertThat(problems.lines()).hasSize(3).allMatch(line -> line.endsWith("directly under Properties"));
    }

    @Test
    void aFileWithOnlyAMistypedResourcesKeyIsATemplate() {
        convert("Ressources: {Q: {Type: AWS::SQS::Queue}}");

        assertThat(problems.lines()).singleElement().asString().endsWith("did you mean \"Resources\"?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Timeout: 30      | Timeout: 30~>>>GpuConfig: {Type: large}
            Timeout: 30      | Timeout: 30~>>>DeadLetterQueue: {Type: SQS, TargetArn: x}
            MemorySize: 256  | TimeoutPolicy: x~>Api: {Name: shop}
            Events:          | Events:~>>>>Later: {Type: Pipe, Properties: {Source: x}}
            TABLE: bills     | Timeout: 9~>>>>>Events: !Ref Name~>>>>>Role: {Ref: Name}
            Billing:         | Billing:~>>Notes: x
            Orders:          | Orders:~>>DeletionPolicy: Retain~>>Metadata: {a: b}
            S3::Bucket       | PCS::Queue
            S3::Bucket       | SES::Topic
            S3::Bucket       | Serverless::WebFunction
            S3::Bucket       | S3::Bucket, properties: {}
            AWS::S3::Bucket  | Custom::Queue, Properties: {Type: AWS::SQS::Queue}
            Outputs:         | Constants: {a: b}~Outputs:
            """)
    void whatAwsAcceptsOrMayAddChangesNothing(String part, String replacement) {
        Converted converted = convert(edited(part, replacement));

        assertThat(problems.lines()).isEmpty();
        assertThat(converted.warnings()).isEmpty();
        assertThat(converted.queueFile().plain())
                .isEqualTo(convert(VALID).queueFile().plain());
    }

    @Test
    void aMacroMayGiveAResourceOtherAttributes() {
        String counted = edited("Orders:", "Orders:~>>Count: 1");

        convert(counted.replace("Transform: AWS::Serverless-2016-10-31", "Transform: [Count]"));
        assertThat(problems.lines()).isEmpty();

        convert(counted);
        assertThat(problems.lines()).singleElement().asString().contains("unknown key \"Count\"");
    }
}
