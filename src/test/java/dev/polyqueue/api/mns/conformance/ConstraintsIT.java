package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.conformance.RawMns.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The error for each constraint of a request, where the tests of its operation do not already depend on it. */
@Contract(
        value = {"1.11", "1.12"},
        evidence = Evidence.ASSUMED)
class ConstraintsIT {

    private static final String BODY = "<MessageBody>x</MessageBody>";

    private final Mns mns = Mns.shared();
    private final RawMns http = mns.http();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<Value>v</Value><Type>STRING</Type>",
                "<Name>baggage</Name><Type>STRING</Type>",
                "<Name>baggage</Name><Value>v</Value>"
            })
    void propertiesNeedANameAValueAndAType(String property) {
        for (String path : List.of(mns.queue().messages(), TestTopic.create(mns).path() + "/messages")) {
            http.post(path, message(BODY + user(property))).refused(400, "InvalidArgument");
            http.post(path, message(BODY + system(property))).refused(400, "InvalidArgument");
        }
    }

    @Test
    void overlongPropertyNamesGetTheSameErrorAtAnyLength() {
        String property = "<Name>" + "a.".repeat(200_000) + "a</Name><Value>v</Value><Type>STRING</Type>";

        http.post(mns.queue().messages(), message(BODY + user(property))).refused(400, "InvalidArgument");
    }

    @Test
    void aPublishedMessageNeedsABodyAndMayHaveAShortTag() {
        String path = TestTopic.create(mns).path() + "/messages";

        http.post(path, message("")).refused(400, "InvalidArgument");
        http.post(path, message("<MessageBody/>")).refused(400, "InvalidArgument");
        http.post(path, message(BODY + "<MessageTag>" + "t".repeat(17) + "</MessageTag>"))
                .refused(400, "InvalidArgument");
        http.post(path, message(BODY + "<MessageTag>" + "t".repeat(16) + "</MessageTag>"))
                .is(201);
    }

    @Test
    void aChangedFilterTagHasAtMost16Characters() {
        TestTopic topic = TestTopic.create(mns);
        http.put(topic.path("s"), "<Subscription><Endpoint>push:x</Endpoint></Subscription>")
                .is(201);
        String change = "<Subscription><FilterTag>%s</FilterTag></Subscription>";

        http.put(topic.path("s") + "?metaoverride=true", change.formatted("t".repeat(17)))
                .refused(400, "InvalidArgument");
        http.put(topic.path("s") + "?metaoverride=true", change.formatted("t".repeat(16)))
                .is(204);
    }

    @ParameterizedTest
    @CsvSource({
        "numOfMessages=1&waitseconds=31, The value of waitseconds should between 0 and 30 seconds.",
        "waitseconds=0x1, The value of waitseconds should between 0 and 30 seconds.",
        "waitseconds=31&numOfMessages=17, The value of numOfMessages should between 1 and 16"
    })
    void errorsNameTheParameterAndItsRange(String query, String text) {
        Answer refused = http.get(mns.queue().messages() + "?" + query).refused(400, "InvalidArgument");

        assertThat(refused.text("Message")).isEqualTo(text);
    }

    @Test
    @Contract(value = "1.11", evidence = Evidence.DOCUMENTED)
    void rangeErrorsStateTheBoundsInSecondsOrBytes() {
        String timeout = "The value of VisibilityTimeout should between 1 and 43200 seconds.";

        assertInvalid(timeout, http.put("/queues/refused", "<Queue><VisibilityTimeout>0</VisibilityTimeout></Queue>"));
        assertInvalid(timeout, http.put(mns.queue().messages() + "?ReceiptHandle=h&VisibilityTimeout=0", ""));
        assertInvalid(
                "The value of MaximumMessageSize should between 1024 and 65536 bytes.",
                http.put("/topics/refused", "<Topic><MaximumMessageSize>1</MaximumMessageSize></Topic>"));
    }

    @Test
    @Contract(value = "1.11", evidence = Evidence.DOCUMENTED)
    void errorsUseTheDocumentedTexts() {
        String messages = mns.queue().messages();

        assertThat(http.post(messages, "<").text("Message")).isEqualTo("The XML you provided was not well-formed.");
        assertThat(http.post("/queues", "").text("Message")).isEqualTo("Http request URL format invalid.");
        assertThat(http.get(messages + "?waitseconds=%FF").text("Message"))
                .isEqualTo("Http request URL contains invalid querystring item \"waitseconds\".");
        assertThat(http.put("/queues/" + "q".repeat(257), "<Queue/>").text("Message"))
                .isEqualTo("Queue name length should between 1 and 256.");
        assertThat(http.put("/queues/a_b", "<Queue/>").text("Message"))
                .isEqualTo("The queue name you provided is invalid. QueueName should start with alpha and contain only"
                        + " alpha, digit or -.");
    }

    @Test
    void errorsNameTheHeaderAndItsRange() {
        Answer refused = http.send(http.request("/queues").header("x-mns-ret-number", "0"));

        assertThat(refused.text("Message")).isEqualTo("The value of x-mns-ret-number should between 1 and 1000");
    }

    @Test
    void namesAreCheckedFirstThenExistenceThenPresenceThenRanges() {
        TestTopic topic = TestTopic.create(mns);

        http.put("/topics/none/subscriptions/a_b", "<").refused(400, "SubscriptionNameInvalid");
        http.put("/topics/none/subscriptions/s", "<").refused(404, "TopicNotExist");
        http.put(topic.path("s") + "?metaoverride=true", "<").refused(404, "SubscriptionNotExist");
        http.get("/queues/none/messages?waitseconds=31").refused(404, "QueueNotExist");
        assertMissing(
                "Endpoint",
                http.put(topic.path("s"), "<Subscription><NotifyStrategy>x</NotifyStrategy></Subscription>"));
        assertMissing("MessageBody", http.post(mns.queue().messages(), message("<DelaySeconds>-1</DelaySeconds>")));
    }

    private static void assertMissing(String element, Answer answer) {
        assertInvalid(
                "The XML you provided did not validate against our published schema, cause by \"" + element
                        + "\" Element.",
                answer);
    }

    private static void assertInvalid(String text, Answer answer) {
        assertThat(answer.refused(400, "InvalidArgument").text("Message")).isEqualTo(text);
    }

    private static String message(String content) {
        return "<Message>" + content + "</Message>";
    }

    private static String user(String property) {
        return "<UserProperties><PropertyValue>" + property + "</PropertyValue></UserProperties>";
    }

    private static String system(String property) {
        return "<SystemProperties><SystemPropertyValue>" + property + "</SystemPropertyValue></SystemProperties>";
    }
}
