package dev.polyqueue.api.aws.sqs.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.policy.Decision;
import dev.polyqueue.api.aws.policy.Requester;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements decide as IAM documents it. */
class QueuePolicyTest {

    private static final Map<String, String> KEYS = Map.of(
            "aws:sourceip", "10.1.2.3",
            "aws:securetransport", "false",
            "aws:username", "orders",
            "aws:currenttime", "2026-11-30T12:00:00Z",
            "aws:principalarn", "arn:aws:iam::111122223333:user/orders");

    private static final Requester REQUESTER = new Requester(
            "111122223333", "orders", "sqs:SendMessage", "arn:aws:sqs:eu-west-1:444455556666:bills", KEYS::get);

    private static Decision decide(String statement) {
        return ResourcePolicy.of("{\"Statement\":" + statement + "}").decide(REQUESTER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'Principal':{'Service':['s3.amazonaws.com','sns.amazonaws.com']} | ALLOW
            'Principal':'*'                                                  | ALLOW
            'Principal':{'AWS':'*'}                                          | ALLOW
            'Principal':{'Service':'s3.amazonaws.com'}                       | NONE
            'Principal':{'AWS':'444455556666'}                               | NONE
            'Principal':{'AWS':'arn:aws:iam::null:root'}                     | NONE
            'NotPrincipal':{'Service':'sns.amazonaws.com'}                   | NONE
            """)
    @Contract(
            value = {"1.9", "3.6"},
            evidence = Evidence.ASSUMED)
    void aServicePrincipalIsMatchedExplicitlyOrByTheWildcard(String principal, Decision decision) {
        String policy = "{'Statement':{'Effect':'Allow','Action':'*','Resource':'*'," + principal + "}}";

        assertThat(ResourcePolicy.of(policy.replace('\'', '"'))
                        .decide(Requester.service("sns.amazonaws.com", "sqs:SendMessage", "arn:any", KEYS::get)))
                .isEqualTo(decision);
    }

    /** The policies of topics are stored without a check of their grammar. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Action':'*'",
                "'Effect':'allow','Action':'*'",
                "'Effect':'Allow'",
                "'Effect':'Allow','Action':'*','Condition':'Bool'",
                "'Effect':'Allow','Action':'*','Condition':{'Bool':true}",
                "'Effect':'Allow','Action':'*','Condition':{'NotA':{'aws:username':'b'}}"
            })
    void aMalformedStatementAllowsNothing(String elements) {
        assertThat(decide(("{'Principal':'*','Resource':'*'," + elements + "}").replace('\'', '"')))
                .isEqualTo(Decision.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'Principal':'*','Action':'sqs:*','Resource':'*'|ALLOW",
                "'Principal':{'AWS':'111122223333'},'Action':'SQS:sendmessage','Resource':'*'|ALLOW",
                "'Principal':{'AWS':['1','arn:aws:iam::111122223333:root']},'Action':['sqs:Send*'],'Resource':'arn:aws:sqs:*:*:bil?s'|ALLOW",
                "'Principal':{'AWS':'arn:aws:iam::111122223333:user/orders'},'Action':'*','Resource':'*'|ALLOW",
                "'Principal':{'AWS':'arn:aws:iam::111122223333:user/other'},'Action':'*','Resource':'*'|NONE",
                "'Principal':{'AWS':'arn:aws:iam::111122223333:role/orders'},'Action':'*','Resource':'*'|NONE",
                "'Principal':{'Service':'sns.amazonaws.com'},'Action':'*','Resource':'*'|NONE",
                "'Principal':{'Service':['*','orders']},'Action':'*','Resource':'*'|NONE",
                "'Principal':'*','Action':'sqs:ReceiveMessage','Resource':'*'|NONE",
                "'Principal':'*','Action':'*','Resource':'arn:aws:sqs:eu-west-1:444455556666:other'|NONE",
                "'Principal':'*','Action':'*','Resource':'arn:aws:sqs:eu-west-1:444455556666:${aws:username}'|NONE",
                "'NotPrincipal':{'AWS':'444455556666'},'NotAction':'sqs:PurgeQueue','Resource':'*'|ALLOW",
                "'NotPrincipal':{'AWS':'111122223333'},'Action':'*','Resource':'*'|NONE",
            })
    @Contract(
            value = {"1.9", "3.6"},
            evidence = Evidence.ASSUMED)
    void aStatementAppliesIfAllItsElementsMatchTheRequest(String elements, Decision decision) {
        assertThat(decide("{\"Effect\":\"Allow\"," + elements.replace('\'', '"') + "}"))
                .isEqualTo(decision);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'IpAddress':{'aws:SourceIp':['192.168.0.0/16','10.0.0.0/8']}|true",
                "'IpAddress':{'aws:SourceIp':'10.1.2.4'}|false",
                "'NotIpAddress':{'aws:SourceIp':'10.1.2.0/24'}|false",
                "'Bool':{'aws:SecureTransport':'false'}|true",
                "'Bool':{'aws:SecureTransport':true}|false",
                "'StringEquals':{'aws:username':'orders'}|true",
                "'StringNotEquals':{'aws:username':['a','orders']}|false",
                "'StringLike':{'aws:username':'ord*'},'Bool':{'aws:SecureTransport':'true'}|false",
                "'StringEqualsIgnoreCase':{'AWS:UserName':'ORDERS'}|true",
                "'ArnLike':{'aws:PrincipalArn':'arn:aws:iam::*:user/*'}|true",
                "'ArnEquals':{'aws:SourceArn':'arn:aws:sns:eu-west-1:111122223333:topic'}|false",
                "'ArnEqualsIfExists':{'aws:SourceArn':'arn:aws:sns:eu-west-1:111122223333:topic'}|true",
                "'StringNotEquals':{'aws:PrincipalOrgID':'o-1'}|true",
                "'Null':{'aws:SourceArn':'true'}|true",
                "'Null':{'aws:SourceIp':'true'}|false",
                "'DateGreaterThan':{'aws:CurrentTime':'2026-11-30T11:59:59Z'}|true",
                "'DateLessThanEquals':{'aws:CurrentTime':'2026-11-30T11:59:59Z'}|false",
                "'DateLessThan':{'aws:CurrentTime':'4102444800'}|true",
                "'NumericLessThan':{'aws:username':'5'}|false",
                "'ForAllValues:StringEquals':{'aws:TagKeys':'x'}|true",
                "'ForAnyValue:StringEquals':{'aws:TagKeys':'x'}|false",
            })
    @Contract(
            value = {"1.9", "3.6"},
            evidence = Evidence.ASSUMED)
    void aStatementAppliesOnlyIfItsConditionsHold(String conditions, boolean holds) {
        String statement =
                "{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"*\",\"Resource\":\"*\",\"Condition\":{"
                        + conditions.replace('\'', '"') + "}}";

        assertThat(decide(statement)).isEqualTo(holds ? Decision.DENY : Decision.NONE);
    }
}
