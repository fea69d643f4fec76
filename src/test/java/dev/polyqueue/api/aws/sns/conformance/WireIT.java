package dev.polyqueue.api.aws.sns.conformance;

import static dev.polyqueue.api.aws.sns.conformance.Sns.assertError;
import static dev.polyqueue.api.aws.sns.conformance.Sns.assertInvalid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.polyqueue.api.aws.sqs.conformance.RawSqs;
import dev.polyqueue.api.aws.sqs.conformance.RawSqs.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.GetCallerIdentityResponse;
import software.amazon.awssdk.services.sts.model.StsException;

/** The query protocol of SNS, and how its requests are told from those of SQS and STS. */
class WireIT {

    private final Sns sns = Sns.newAccount();
    private final RawSqs http = new RawSqs(sns.server);

    private Answer signed(String service, String form) {
        return http.send(signedRequest(service, form));
    }

    private HttpRequest.Builder signedRequest(String service, String form) {
        return http.request("/")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header(
                        "Authorization",
                        "AWS4-HMAC-SHA256 Credential=%s/20261130/%s/%s/aws4_request, Signature=x"
                                .formatted(sns.account, Sns.REGION, service))
                .POST(HttpRequest.BodyPublishers.ofString(form));
    }

    @Test
    @Contract(
            value = {"1.1", "10.1"},
            evidence = Evidence.ASSUMED)
    void addPermissionReachesTheRightServiceSignedOrNot() {
        String topic = sns.topic();
        String queue = sns.url(sns.queue());
        String toTopic = "Action=AddPermission&AWSAccountId.member.1=111122223333&ActionName.member.1=Publish&TopicArn="
                + topic + "&Label=";
        String toQueue = "Action=AddPermission&AWSAccountId.1=111122223333&ActionName.1=SendMessage&QueueUrl="
                + queue.replace("/" + sns.account, "/queue/" + Sns.REGION + "/" + sns.account) + "&Label=";

        assertThat(List.of(
                        signed("sns", toTopic + "byScope"),
                        http.form("/", toTopic + "byVersion&Version=2010-03-31"),
                        http.get("/?" + toTopic + "byArn"),
                        signed("sqs", toQueue + "byScope"),
                        http.form("/", toQueue + "byVersion&Version=2012-11-05"),
                        http.get("/?" + toQueue + "byDefault")))
                .allSatisfy(answer -> assertThat(answer.body()).contains("<AddPermissionResponse"));

        assertThat(sns.attributes(topic).get("Policy")).contains("byScope", "byVersion", "byArn");
        assertThat(sns.sqs
                        .getQueueAttributes(request -> request.queueUrl(queue).attributeNamesWithStrings("Policy"))
                        .attributesAsStrings()
                        .get("Policy"))
                .contains("byScope", "byVersion", "byDefault");
    }

    @ParameterizedTest
    @CsvSource({
        "sqs, Action=ListTopics, <ListTopicsResponse xmlns=\"http://sns.",
        "sns, Action=ListQueues&Version=2010-03-31, <ListQueuesResponse xmlns=\"http://queue.",
        "sns, Action=GetCallerIdentity, <GetCallerIdentityResponse xmlns=\"https://sts.",
        "sns, Action=Dance&Version=2012-11-05, <ErrorResponse xmlns=\"http://sns.",
        "sqs, Action=RemovePermission&TopicArn=a, <ErrorResponse xmlns=\"http://queue.",
        "sts, Action=AddPermission, <ErrorResponse xmlns=\"https://sts.",
        "execute-api, Action=ListTopics&Version=2010-03-31, <ListTopicsResponse",
        "monitoring, Action=TagResource&Version=2010-08-01, ServiceNotSupported"
    })
    @Contract(value = "1.1", evidence = Evidence.ASSUMED)
    void theActionTakesPrecedenceOverTheScopeAndTheScopeOverTheVersion(String service, String form, String expected) {
        assertThat(signed(service, form).body()).contains(expected);
    }

    @Test
    @Contract(
            value = {"1.2", "1.3"},
            evidence = Evidence.DOCUMENTED)
    void listsHaveMembersAndMapsHaveEntries() {
        String topic = signed(
                        "sns",
                        "Action=CreateTopic&Name=wire&Attributes.entry.1.key=DisplayName&Attributes.entry.1.value=a%26b"
                                + "&Tags.member.2.Key=b&Tags.member.2.Value=&Tags.member.1.Key=a&Tags.member.1.Value=1")
                .xml("TopicArn");

        Answer tags = signed("sns", "Action=ListTagsForResource&ResourceArn=" + topic);

        assertThat(tags.header("Content-Type")).isEqualTo("text/xml");
        assertThat(tags.xml("RequestId")).isNotEmpty().isEqualTo(tags.header("x-amzn-RequestId"));
        assertThat(tags.body())
                .contains("<ListTagsForResourceResponse xmlns=\"http://sns.amazonaws.com/doc/2010-03-31/\">"
                        + "<ListTagsForResourceResult><Tags><member><Key>a</Key><Value>1</Value></member><member>");
        assertThat(tags.xmls("Value")).containsExactly("1", "");
        assertThat(signed("sns", "Action=GetTopicAttributes&TopicArn=" + topic).body())
                .contains("<Attributes><entry><key>DisplayName</key><value>a&amp;b</value></entry>");
    }

    @Test
    @Contract(value = "1.3", evidence = Evidence.OBSERVED)
    void emptyListsAndTheEmptyResultsOfTagActionsAreSent() {
        assertThat(signed("sns", "Action=ListTopics").body())
                .contains("<ListTopicsResult><Topics/></ListTopicsResult>");
        String topic = sns.topic();

        assertThat(signed("sns", "Action=TagResource&Tags=&ResourceArn=" + topic)
                        .body())
                .contains("<TagResourceResult/>");
        assertThat(signed("sns", "Action=UntagResource&TagKeys=&ResourceArn=" + topic)
                        .body())
                .contains("<UntagResourceResult/>");
        assertThat(signed("sns", "Action=DeleteTopic&TopicArn=" + topic).body()).doesNotContain("Result");
    }

    @Test
    @Contract(value = "1.4", evidence = Evidence.RECORDED)
    void anErrorHasNoDetail() {
        Answer answer = signed("sns", "Action=GetTopicAttributes&TopicArn=" + sns.topic() + "x");

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.body())
                .contains("<Error><Type>Sender</Type><Code>NotFound</Code><Message>Topic does not exist</Message>"
                        + "</Error><RequestId>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                                     | TopicArn Reason: no value for required parameter
            ''                                       | TopicArn Reason: An ARN must have at least 6 elements, not 1
            arn:aws:sns:eu-central-1:                | TopicArn Reason: An ARN must have at least 6 elements, not 5
            arn:aws:sns:us-west-2:000000000000:other | TopicArn
            """)
    @Contract(value = "1.4", evidence = Evidence.RECORDED)
    void anArnMustBeCompleteAndMatchTheRequestRegion(String arn, String text) {
        assertInvalid(text, () -> sns.attributes(arn));
        assertInvalid(text, () -> sns.client.deleteTopic(request -> request.topicArn(arn)));
    }

    @ParameterizedTest
    @CsvSource({
        "Action=CreateTopic, name",
        "Action=CreateTopic&Name=a&Tags.member.1.Key=a, tags.1.member.value",
        "Action=SetTopicAttributes&TopicArn=a, attributeName",
        "Action=UntagResource&ResourceArn=a, tagKeys"
    })
    @Contract(value = "1.4", evidence = Evidence.ASSUMED)
    void anAbsentMemberIsAValidationError(String form, String member) {
        Answer answer = signed("sns", form);

        assertThat(answer.xml("Code")).isEqualTo("ValidationError");
        assertThat(answer.xml("Message"))
                .isEqualTo("1 validation error detected: Value null at '" + member
                        + "' failed to satisfy constraint: Member must not be null");
    }

    @Test
    @Contract(value = "1.3", evidence = Evidence.ASSUMED)
    void theActionsForSmsSettingsAndMobilePushSayThatTheyAreNotSupported() {
        assertError(
                400,
                "InvalidAction",
                "Polyqueue does not support ListPlatformApplications. "
                        + "It supports topics and subscriptions, but not SMS settings or mobile push.",
                sns.client::listPlatformApplications);
    }

    @Test
    void pagesOnOtherSitesMayOnlyFollowLinks() {
        Function<String, Answer> fromPage =
                query -> http.send(http.request("/?" + query).header("Sec-Fetch-Site", "cross-site"));

        assertThat(fromPage.apply("Action=CreateTopic&Name=a").xml("Code")).isEqualTo("AuthorizationError");
        assertThat(fromPage.apply("Action=Unsubscribe&SubscriptionArn=a").xml("Code"))
                .isEqualTo("InvalidParameter");
    }

    @Test
    @Contract(value = "9", evidence = Evidence.ASSUMED)
    void stsReturnsTheAccountOfTheCallersTopicsAndRefusesOtherActions() {
        try (StsClient sts = Sns.sts(sns.server.url(), sns.account, "secret")) {
            GetCallerIdentityResponse identity = sts.getCallerIdentity();

            assertThat(sns.topic()).contains(":" + identity.account() + ":");
            assertThat(identity.arn()).isEqualTo("arn:aws:iam::" + sns.account + ":user/polyqueue");
            assertThat(identity.userId()).isNotEmpty();
            assertThat(catchThrowableOfType(StsException.class, sts::getSessionToken)
                            .awsErrorDetails()
                            .errorCode())
                    .isEqualTo("InvalidAction");
        }
    }

    @Test
    @Contract(value = "1.3", evidence = Evidence.ASSUMED)
    void contentTypeJsonGetsResultsAndErrorsInJson() {
        String topic = sns.topic();

        assertThat(signed("sns", "Action=ListTopics&ContentType=JSON").body())
                .startsWith("{\"ListTopicsResponse\":{\"ListTopicsResult\":{\"Topics\":[{\"TopicArn\":\"" + topic)
                .contains("\"NextToken\":null");
        assertThat(signed("sns", "Action=GetTopicAttributes&ContentType=JSON&TopicArn=" + topic)
                        .body())
                .contains("\"Attributes\":{", "\"Owner\":\"" + sns.account);
        assertThat(signed("sns", "Action=GetTopicAttributes&ContentType=JSON&TopicArn=" + topic + "x")
                        .body())
                .startsWith("{\"Error\":{\"Code\":\"NotFound\"");
    }

    @Test
    @Contract(value = "1.3", evidence = Evidence.REPORTED)
    void aRequestThatAcceptsJsonGetsJson() {
        String publish = "Action=Publish&Message=a&TopicArn=" + sns.topic();

        assertThat(http.send(signedRequest("sns", publish).header("Accept", "application/json"))
                        .body())
                .startsWith("{\"PublishResponse\":{\"PublishResult\":{\"MessageId\":\"")
                .contains("\"SequenceNumber\":null");
        assertThat(http.send(signedRequest("sns", publish + "x").header("Accept", "application/json"))
                        .body())
                .startsWith("{\"Error\":{\"Code\":\"NotFound\"");
        assertThat(List.of("*/*", "text/xml, application/json;q=0", "application/json-patch+json", "/"))
                .map(accepted -> http.send(signedRequest("sns", publish).header("Accept", accepted))
                        .body())
                .allMatch(body -> body.contains("<PublishResponse"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Publish&Message=m&MessageAttributes.1.Name=k&MessageAttributes.1.Value.DataType=String",
                "Publish&Message=m&MessageAttribute.0.Name=k",
                "CreateTopic&Name=flat&Attributes.1.key=DisplayName&Attributes.1.value=v",
                "CreateTopic&Name=flat&Tags.1.Key=k&Tags.1.Value=v"
            })
    @Contract(value = "1.2", evidence = Evidence.REPORTED)
    void aListOrMapWithoutItsWrapperIsMalformed(String action) {
        Answer answer = signed("sns", "TopicArn=" + sns.topic() + "&Action=" + action);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.xml("Code")).isEqualTo("MalformedInput");
        assertThat(answer.xml("Message")).isEqualTo("Top level element may not be treated as a list");
    }

    @ParameterizedTest
    @ValueSource(strings = {"entry", "member"})
    @Contract(value = "1.2", evidence = Evidence.ASSUMED)
    void attributesInABatchAreDeliveredWithEitherWrapperAndRefusedWithoutOne(String wrapper) {
        String topic = sns.topic();
        String queue = sns.queue();
        signed("sns", "Action=Subscribe&Protocol=sqs&TopicArn=" + topic + "&Endpoint=" + queue);
        String form = "Action=PublishBatch&TopicArn=" + topic
                + "&#.Id=a&#.Message=m&#.@.Name=k&#.@.Value.DataType=String&#.@.Value.StringValue=red"
                        .replace("#", "PublishBatchRequestEntries.member.1");

        assertThat(signed("sns", form.replace("@", "MessageAttributes.1")).xml("Code"))
                .isEqualTo("MalformedInput");
        signed("sns", form.replace("@", "MessageAttributes." + wrapper + ".1"));

        assertThat(sns.sqs
                        .receiveMessage(receive -> receive.queueUrl(sns.url(queue))
                                .maxNumberOfMessages(10)
                                .waitTimeSeconds(20))
                        .messages())
                .singleElement()
                .satisfies(message -> assertThat(message.body()).contains("\"red\""));
    }
}
