package dev.polyqueue.faults;

import dev.polyqueue.faults.NoRetryHttp.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A queue of MNS. Bodies and receipt handles contain nothing that XML or a URL would have to escape.
 *
 * @param topic where its messages are published; null if they are sent to the queue itself
 */
record MnsApi(Queue queue, @Nullable Topic topic) implements QueueApi {

    /** @param queues are subscribed to it */
    record Topic(String name, List<Queue> queues) {}

    /** A receive cannot choose its own. */
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(3);

    private static final String NO_MESSAGE = "MessageNotExist";

    static MnsApi create(NoRetryHttp http, Queue queue) throws IOException {
        String attributes = element("VisibilityTimeout", Long.toString(VISIBILITY_TIMEOUT.toSeconds()));
        call(http, "PUT", "/queues/" + queue.name(), "Queue", attributes).success();
        return new MnsApi(queue, null);
    }

    /** Creates a topic with its queues. A send through any of them is a publish. */
    static List<MnsApi> create(NoRetryHttp http, Topic topic) throws IOException {
        String path = "/topics/" + topic.name();
        call(http, "PUT", path, "Topic", "").success();
        for (Queue queue : topic.queues()) {
            create(http, queue);
            String subscription = element("Endpoint", "acs:mns:any:1:queues/" + queue.name())
                    + element("NotifyContentFormat", "SIMPLIFIED");
            call(http, "PUT", path + "/subscriptions/" + queue.name(), "Subscription", subscription)
                    .success();
        }
        return topic.queues().stream().map(queue -> new MnsApi(queue, topic)).toList();
    }

    /** Creates a queue whose messages move to this one when their first visibility timeout ends. */
    MnsApi createSource(NoRetryHttp http) throws IOException {
        Queue source = new Queue("to-" + queue.name(), queue.type());
        String policy =
                "{\"Enabled\":true,\"DeadLetterTargetQueue\":\"%s\",\"MaxReceiveCount\":1}".formatted(queue.name());
        http.send(http.request("GET", "/")
                        .setHeader("x-acs-version", "2022-01-19")
                        .setHeader("x-acs-action", "CreateQueue")
                        .addParameter("QueueName", source.name())
                        .addParameter("VisibilityTimeout", "1")
                        .addParameter("DlqPolicy", policy))
                .success();
        return new MnsApi(source, null);
    }

    @Override
    public List<Queue> recipients(Message message) {
        return topic == null ? List.of(queue) : topic.queues();
    }

    @Override
    public boolean sendsBatches() {
        return topic == null;
    }

    @Override
    public Duration timeoutOfReceive(Duration wanted) {
        return VISIBILITY_TIMEOUT;
    }

    @Override
    public Duration shortestChange() {
        return Duration.ofSeconds(1);
    }

    @Override
    public List<Sent> send(NoRetryHttp http, List<Message> messages) throws IOException {
        List<String> bodies = messages.stream()
                .map(message -> element("MessageBody", message.body()))
                .toList();
        String path = topic == null ? messages() : "/topics/" + topic.name() + "/messages";
        Response response = bodies.size() == 1
                ? call(http, "POST", path, "Message", bodies.get(0))
                : call(http, "POST", path, "Messages", elements("Message", bodies));
        response.success();
        return Collections.nCopies(messages.size(), new Sent(Outcome.ACKNOWLEDGED, null));
    }

    @Override
    public List<Received> receive(NoRetryHttp http, int maxMessages, Duration wait, Duration visibilityTimeout)
            throws IOException {
        String batch = maxMessages == 1 ? "" : "&numOfMessages=" + maxMessages;
        Response response = http.send(request(http, "GET", messages() + "?waitseconds=" + wait.toSeconds() + batch));
        if (response.isError(404, NO_MESSAGE)) {
            return List.of();
        }
        return contents("Message", response.success()).stream()
                .map(message -> new Received(
                        content("MessageBody", message),
                        content("ReceiptHandle", message),
                        Integer.parseInt(content("DequeueCount", message)),
                        null,
                        content("MessageId", message)))
                .toList();
    }

    @Override
    public List<Outcome> delete(NoRetryHttp http, List<String> handles) throws IOException {
        Response response = handles.size() == 1
                ? http.send(request(http, "DELETE", messages() + "?ReceiptHandle=" + handles.get(0)))
                : call(http, "DELETE", messages(), "ReceiptHandles", elements("ReceiptHandle", handles));
        if (handles.size() == 1 && response.isError(404, NO_MESSAGE)) {
            return List.of(Outcome.REFUSED);
        }
        boolean partial =
                response.status() == 404 && !contents("Errors", response.body()).isEmpty();
        List<String> errors = contents("Error", partial ? response.body() : response.success());
        return handles.stream()
                .map(handle -> errors.stream()
                        .filter(error -> content("ReceiptHandle", error).equals(handle))
                        .map(error ->
                                content("ErrorCode", error).equals(NO_MESSAGE) ? Outcome.REFUSED : Outcome.UNKNOWN)
                        .findFirst()
                        .orElse(Outcome.ACKNOWLEDGED))
                .toList();
    }

    @Override
    public Changed changeVisibility(NoRetryHttp http, String handle, Duration visibilityTimeout) throws IOException {
        String query = "?ReceiptHandle=" + handle + "&VisibilityTimeout=" + visibilityTimeout.toSeconds();
        Response response = http.send(request(http, "PUT", messages() + query));
        return response.isError(404, NO_MESSAGE)
                ? new Changed(Outcome.REFUSED, handle)
                : new Changed(Outcome.ACKNOWLEDGED, content("ReceiptHandle", response.success()));
    }

    private String messages() {
        return "/queues/" + queue.name() + "/messages";
    }

    private static Response call(NoRetryHttp http, String method, String path, String root, String content)
            throws IOException {
        String xml = "<%s xmlns=\"http://mns.aliyuncs.com/doc/v1\">%s</%s>".formatted(root, content, root);
        return http.send(request(http, method, path).setEntity(xml, ContentType.TEXT_XML));
    }

    private static ClassicRequestBuilder request(NoRetryHttp http, String method, String path) {
        return http.request(method, path).setHeader("x-mns-version", "2015-06-06");
    }

    private static String element(String name, String content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }

    private static String elements(String name, List<String> contents) {
        return contents.stream().map(content -> element(name, content)).collect(Collectors.joining());
    }

    private static String content(String name, String xml) {
        return contents(name, xml).get(0);
    }

    private static List<String> contents(String name, String xml) {
        return Pattern.compile("<" + name + "(?: [^>]*)?>(.*?)</" + name + ">", Pattern.DOTALL)
                .matcher(xml)
                .results()
                .map(element -> element.group(1))
                .toList();
    }
}
