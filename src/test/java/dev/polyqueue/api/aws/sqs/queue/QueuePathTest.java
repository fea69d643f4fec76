package dev.polyqueue.api.aws.sqs.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueuePathTest {

    private record Call(SqsQueueFinder finder, AwsCaller caller) {}

    private static Call call(boolean oneRegion) {
        return call(oneRegion, true);
    }

    private static Call call(boolean oneRegion, boolean signed) {
        AwsSettings settings =
                new AwsSettings("eu-west-1", oneRegion, false, "111111111111", null, List.of("*"), "", List.of());
        return new Call(
                new SqsQueueFinder(null, null, null, null, settings),
                new AwsCaller(null, null, "111111111111", "eu-west-1", signed, signed));
    }

    private static QueueKey key(String url, Call call) {
        return call.finder().keyOf(() -> url, call.caller());
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:9324/123456789012/q1, 123456789012, q1",
        "http://localhost:9324/123456789012/q1/, 123456789012, q1",
        "http://localhost:9324//123456789012//q1//, 123456789012, q1",
        "http://localhost:9324/123456789012%2Fq1, 123456789012, q1",
        "http%3A%2F%2Flocalhost%3A9324%2F123456789012%2Fq1, 123456789012, q1",
        "https://sqs.us-east-1.amazonaws.com/123456789012/q.fifo, 123456789012, q.fifo",
        "https://queue.amazonaws.com/123456789012/unknown, 123456789012, unknown",
        "http://host/prefix/123456789012/q1, 123456789012, q1",
        "http://queue/us-east-1/123456789012/q1, 123456789012, q1",
        "http://host/queue/q1, 111111111111, q1",
        "http://host/q1, 111111111111, q1",
        "/123456789012/q1, 123456789012, q1",
        "//123456789012/q1, 123456789012, q1",
        "123456789012/q1, 123456789012, q1",
        "q1, 111111111111, q1",
        "q.fifo, 111111111111, q.fifo",
        "http://123456789012/q1, 111111111111, q1",
    })
    @Contract(value = "1.8", evidence = Evidence.ASSUMED)
    void everyFormOfQueueUrlIdentifiesAccountAndQueue(String url, String account, String name) {
        assertThat(key(url, call(false))).isEqualTo(new QueueKey(Provider.AWS, account, "eu-west-1", name));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://host/queue/us-east-1/123456789012/q1",
                "http://host:80/prefix/queue/us-east-1/123456789012/q1/",
                "/queue/us-east-1/123456789012/q1"
            })
    @Contract(value = "1.8", evidence = Evidence.ASSUMED)
    void queueUrlsCanContainTheRegion(String url) {
        assertThat(key(url, call(false))).isEqualTo(new QueueKey(Provider.AWS, "123456789012", "us-east-1", "q1"));
        assertThat(key(url, call(true))).isEqualTo(new QueueKey(Provider.AWS, "123456789012", "eu-west-1", "q1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "//", "http://host", "http://host/"})
    @Contract(value = "1.8", evidence = Evidence.ASSUMED)
    void urlsWithoutAPathIdentifyNoQueue(String url) {
        assertThat(QueuePath.of(url)).isNull();
    }

    @Test
    @Contract(value = "1.8", evidence = Evidence.ASSUMED)
    void theHostOfAQueueUrlSetsTheRegionOnlyForUnsignedRequests() {
        String url = "http://sqs.us-east-2.localhost:9324/123456789012/q1";
        assertThat(key(url, call(false)).region()).isEqualTo("eu-west-1");

        Call unsigned = call(false, false);
        assertThat(key(url, unsigned).region()).isEqualTo("us-east-2");
        assertThat(key("http://localhost/123456789012/q1", unsigned).region()).isEqualTo("eu-west-1");
    }

    @Property
    void parsingAnyTextAsAQueueUrlNeverFails(@ForAll String url) {
        QueuePath.of(url);
        QueuePath.of("http://" + url);
        assertThat(QueuePath.of("/" + url + "/x")).isNotNull();
    }
}
