package dev.polyqueue.api.aws.cloudformation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A template's value is evaluated as on AWS, or else reported. None is ignored. */
class EvaluationTest {

    private static final String SAM = "Transform: AWS::Serverless-2016-10-31\n";
    private static final String EXTENDED = "Transform: [AWS::LanguageExtensions, AWS::Serverless-2016-10-31]\n";

    /** Further resources can be appended. */
    private static final String BASE = """
            Parameters:
              Stage: {Type: String, Default: live}
              Secret: {Type: String}
              Empty: {Type: String, Default: ''}
              Placeholder: {Type: String, Default: CHANGE_ME}
              Mail: {Type: String, Default: ops@example.com}
              Teams: {Type: CommaDelimitedList, Default: "  a  ,\\n   b c ,,d", AllowedValues: [a, b c, d, '']}
              Listed: {Type: CommaDelimitedList, Default: [a, b]}
            Mappings: {M: {a: {b: c}}}
            Conditions:
              Live: !Equals [!Ref Stage, live]
              Unknown: !Equals [!Ref Secret, x]
              Bare: !Not [Live]
              Text: !Not [!Ref Stage]
            Resources:
              Q: {Type: AWS::SQS::Queue}
              T: {Type: AWS::SNS::Topic}
            """;

    private final Problems problems = new Problems();
    private final Map<String, String> parameters = new HashMap<>();

    private Converted convert(String text) {
        String whole = text.replace("WORK", "{Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}")
                .replace("NONE", "!Ref 'AWS::NoValue'");
        Value file = Objects.requireNonNull(new YamlFile("t.yaml", problems).read(whole), problems.lines()::toString);
        return new CloudFormationConverter()
                .convert(List.of(file), parameters, new MockEnvironment(), AccountMapping.AS_DECLARED, problems)
                .get(0);
    }

    private Converted load(String text) {
        Converted converted = convert(text);
        assertThat(problems.lines()).isEmpty();
        return converted;
    }

    private String mistake(String text) {
        convert(text);
        assertThat(problems.lines()).hasSize(1);
        return problems.lines().get(0);
    }

    private static JsonNode at(Converted converted, String pointer) {
        return JsonMapper.shared().valueToTree(converted.queueFile().plain()).at(pointer);
    }

    private static String function(String id, String properties) {
        return "  " + id + ": {Type: AWS::Serverless::Function, Properties: " + properties + "}\n";
    }

    private static String queue(String name) {
        return BASE + "  Named: {Type: AWS::SQS::Queue, Properties: {QueueName: " + name + "}}";
    }

    private static String subscription(String id, String properties) {
        return "  " + id + ": {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref T, " + properties + "}}\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {Events: {E: !If [Live, WORK, NONE]}}                                                         | Q
            {Events: {E: {'Fn::If': [Live, !If [Live, WORK, NONE], {Type: Schedule}]}}}                   | Q
            {Events: !If [Live, {E: WORK}, NONE]}                                                         | Q
            !If [Live, {Events: {E: WORK}}, {Timeout: 5}]                                                 | Q
            {Events: {E: {Type: !If [Live, SQS, Kinesis], Properties: {Queue: !GetAtt Q.Arn}}}}           | Q
            {Events: {E: {Type: SNS, Properties: {Topic: !Ref T, SqsSubscription: !If [Live, yes, no]}}}} | FEQueue
            """)
    void aComputedEventIsATriggerIfItsConditionHoldsAndSamCanReadIt(String properties, String queue) {
        String template = BASE + function("F", properties);

        Converted live = load(EXTENDED + template);
        assertThat(at(live, "/lambda").findValuesAsString("queue")).containsExactly(queue);
        assertThat(live.warnings()).isEmpty();

        parameters.put("Stage", "test");
        assertThat(at(load(EXTENDED + template), "/lambda").findValuesAsString("queue"))
                .isEmpty();

        assertThat(mistake(SAM + template)).contains("List AWS::LanguageExtensions first in Transform");
    }

    @Test
    void anEventsPropertiesMayBeComputed() {
        String event = "{Type: SQS, Properties: !If [Live, {Queue: !GetAtt Q.Arn, BatchSize: 2}, {Queue: other}]}";

        assertThat(at(load(EXTENDED + BASE + function("F", "{Events: {E: " + event + "}}")), "/lambda")
                        .findValuesAsString("BatchSize"))
                .containsExactly("2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !If [Unknown, WORK, NONE]                                          | Set Secret in
            !If [Live, {Type: Sqs, Properties: {Queue: !GetAtt Q.Arn}}, NONE]  | did you mean "SQS"?
            !Ref Stage                                                         | must be a mapping, not "live"
            {Type: SNS, Properties: {Topic: !Ref T, SqsSubscription: maybe}}   | must be true or false, not "maybe"
            """)
    void anEventThatCannotBeEvaluatedIsRefused(String event, String text) {
        assertThat(mistake(EXTENDED + BASE + function("F", "{Events: {E: " + event + "}}")))
                .contains(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Properties: {Events: {E: !If [Unknown, {Type: Schedule}, NONE]}}",
                "Properties: {Events: !If [Unknown, {E: {Type: Api, Properties: {Path: !Ref Secret}}}, NONE]}",
                "Condition: Live, Properties: {Events: {E: !If [Unknown, WORK, NONE]}}"
            })
    void anEventThatCannotBecomeATriggerNeedsNoValue(String body) {
        parameters.put("Stage", "test");

        assertThat(load(EXTENDED + BASE + "  F: {Type: AWS::Serverless::Function, " + body + "}")
                        .warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C: {Type: AWS::Serverless::Connector, Properties: !If [Live, {Source: {Id: T}, Destination: {Id: Q}}, {}]}",
                "C: {Type: AWS::Serverless::Connector, Properties: {Source: {Id: T}, Destination: [!If [Live, {Id: Q}, NONE]]}}",
                "U: {Type: AWS::SNS::Topic, Connectors: {C: !If [Live, {Properties: {Destination: {Id: Q}}}, NONE]}}",
                "U: {Type: AWS::SNS::Topic, Connectors: {C: {Condition: Live, Properties: {Destination: {Id: Q}}}}}"
            })
    void aConnectorGivesItsQueueAPolicyOnlyIfItsConditionHolds(String resource) {
        String template = EXTENDED + BASE + "  " + resource;
        assertThat(at(load(template), "/sqs/queues/0").has("Policy")).isTrue();

        parameters.put("Stage", "test");
        assertThat(at(load(template), "/sqs/queues/0").has("Policy")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGeneratedIdMustNotBeTakenInEitherOrder(boolean isFunctionFirst) {
        String function = function("Orders", "{Events: {Queue: WORK}}");
        String queue = "  OrdersQueue: {Type: AWS::SQS::Queue}\n";

        assertThat(mistake(SAM + BASE + (isFunctionFirst ? function + queue : queue + function)))
                .contains("logical ID OrdersQueue", "already used at t.yaml:", "Rename");
    }

    @Test
    void anEventCanChooseAFreeIdForItsPolicy() {
        String template = SAM + BASE + "  FEQueuePolicy: {Type: AWS::IAM::Policy}\n" + function("F", """
                {Events: {E: {Type: SNS, Properties: {Topic: !Ref T,\
                 SqsSubscription: {QueueArn: !GetAtt Q.Arn, QueueUrl: !Ref Q%s}}}}}""");

        assertThat(at(load(template.formatted(", QueuePolicyLogicalId: Own")), "/sqs/queues/0")
                        .has("Policy"))
                .isTrue();
        assertThat(mistake(template.formatted(""))).contains("logical ID FEQueuePolicy");
    }

    @Test
    void ofTwoGeneratedResourcesWithOneIdTheLaterIsKeptWithAWarning() {
        Converted converted =
                load(SAM + BASE + function("A", "{Events: {BC: WORK}}") + function("AB", "{Events: {C: WORK}}"));

        assertThat(at(converted, "/lambda").findValuesAsString("name")).containsExactly("AB");
        assertThat(converted.warnings()).singleElement().asString().contains("logical ID ABC", "only this one is kept");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Protocol: sqs                          | Protocol: SQS                                                  | 1
            Protocol: sqs                          | Protocol: sqs, RawMessageDelivery: False, FilterPolicy: {}     | 1
            Protocol: sqs, FilterPolicy: {a: [1]}  | Protocol: sqs, FilterPolicy: '{ "a": [1] }'                    | 1
            Protocol: sqs, FilterPolicy: {a: [1]}  | Protocol: sqs, FilterPolicy: {a: ['1']}                        | 2
            Protocol: sqs                          | Protocol: sqs, RawMessageDelivery: true                        | 2
            """)
    void subscriptionsWithEqualSettingsAreOne(String first, String second, int count) {
        String endpoint = "Endpoint: !GetAtt Q.Arn, ";

        Converted converted = load(BASE + subscription("A", endpoint + first) + subscription("B", endpoint + second));

        assertThat(at(converted, "/sns/topics/0/subscriptions")).hasSize(count);
        assertThat(converted.summary()).contains(count + " subscription");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            email      | !Ref Empty                     | Empty
            email-json | !Ref Placeholder               | Placeholder
            sms        | !Ref Placeholder               | Placeholder
            https      | !Sub 'https://${Empty}/hook'   | Empty
            email      | !Select [0, !Ref Teams]        | Teams
            """)
    void anEndpointWhoseDefaultIsAPlaceholderIsSkipped(String protocol, String endpoint, String parameter) {
        Converted converted = load(BASE + subscription("S", "Protocol: " + protocol + ", Endpoint: " + endpoint));

        assertThat(at(converted, "/sns/topics/0").has("subscriptions")).isFalse();
        assertThat(converted.warnings())
                .singleElement()
                .asString()
                .contains("skipping a subscription", "Set " + parameter + " in");
    }

    @ParameterizedTest
    @CsvSource({"!Ref Mail, ops@example.com", "!Ref Empty, supplied", "written, written"})
    void anyOtherEndpointIsLeftToTheQueueFilesCheck(String endpoint, String address) {
        parameters.put("Empty", "supplied");

        Converted converted = load(BASE + subscription("S", "Protocol: email, Endpoint: " + endpoint));

        assertThat(at(converted, "/sns").findValuesAsString("Endpoint")).containsExactly(address);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Join ['_', !Ref Teams]                          | a_b c__d
            !Join ['_', !Split [',', 'a , b,']]              | a _ b_
            !Sub ['${Stage}', !If [Live, {Stage: own}, {}]]  | own
            """)
    void onlyAListParametersItemsAreTrimmed(String expression, String name) {
        assertThat(at(load(queue(expression)), "/sqs/queues/1/name").asString()).isEqualTo(name);
    }

    @Test
    void eachItemOfASuppliedListMustBeAllowed() {
        String template = queue("!Join ['_', !Ref Teams]");
        parameters.put("Teams", "d ,  a");
        assertThat(at(load(template), "/sqs/queues/1/name").asString()).isEqualTo("d_a");

        parameters.put("Teams", "a,z");
        assertThat(mistake(template)).contains("must be one of", "not z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !Join ['_', !Ref Listed]            | the default of Listed must be a plain value
            !If [Bare, a, b]                    | write !Condition Live
            !If [Text, a, b]                    | must be true or false, not "live"
            !FindInMap [M, a, x, {Default: y}]  | must be a mapping with a DefaultValue
            """)
    void aValueThatCannotBeEvaluatedIsNotTakenForEmptyOrFalse(String expression, String text) {
        assertThat(mistake(queue(expression))).contains(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  F: {Type: AWS::Serverless::Function, Properties: {Events: {MACRO}}}",
                "  F: {Type: AWS::Serverless::Function, Properties: {Events: {E: WORK, 'Fn::ForEach::All': []}}}",
                "  F: {Type: AWS::Serverless::Function, Properties: {Events: {E: {MACRO}}}}",
                "  F: {Type: AWS::Serverless::Function, Properties: {Events: !If [Live, {MACRO}, NONE]}}",
                "  F: {Type: AWS::Lambda::Function, Properties: {Timeout: 5, MACRO}}",
                "  U: {Type: AWS::SNS::Topic, Connectors: {MACRO}}",
                "  R: {Type: AWS::SQS::Queue, MACRO}",
                "Globals: {Function: {MACRO}}",
                "MACRO",
                "Transform: [AddQueues]",
                "Transform: {Name: 'AWS::Include'}"
            })
    void aMacroThatMayChangeWhatIsCreatedGetsAWarning(String part) {
        assertThat(load(BASE + part.replace("MACRO", "'Fn::Transform': {Name: 'AWS::Include'}"))
                        .warnings())
                .singleElement()
                .asString()
                .contains("skipping", "runs no macros");
    }

    @Test
    void samMergesGlobalsOnlyWithWhatIsNoFunctionByThen() {
        String template = "Globals: {Function: {Timeout: 20, Environment: {Variables: {A: a}}}}\n" + BASE
                + function("F", "{Timeout: !If [Live, NONE, 9], Environment: {Variables: !If [Live, {B: b}, {}]}}");

        TemplateResource plain = load(SAM + template).resources().get(0);
        assertThat(plain.environment()).containsOnlyKeys("B");
        assertThat(plain.timeoutSeconds()).isEqualTo(3);

        TemplateResource extended = load(EXTENDED + template).resources().get(0);
        assertThat(extended.environment()).containsOnlyKeys("A", "B");
        assertThat(extended.timeoutSeconds()).isEqualTo(20);
    }

    @Test
    void globalsAreMergedWithVariablesThatAreIncluded() {
        String included = "{Fn::Transform: {Name: AWS::Include, Parameters: {Location: 's3://b/k'}}}";
        String template = "Globals: {Function: {Environment: {Variables: {A: a}}}}\n" + BASE
                + function("F", "{Environment: {Variables: " + included + "}}");

        assertThat(load(SAM + template).resources().get(0).environment()).containsKey("A");
    }

    @Test
    void globalsMayBeComputed() {
        String globals = "Globals: {Function: !If [Live, {Timeout: 20}, {Timeout: 9}]}\n";

        assertThat(load(EXTENDED + globals + BASE + function("F", "{}"))
                        .resources()
                        .get(0)
                        .timeoutSeconds())
                .isEqualTo(20);
    }
}
