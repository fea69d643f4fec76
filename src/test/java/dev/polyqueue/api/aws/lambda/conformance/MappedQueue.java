package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.lambda.poll.PollerSupervisor;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.testtools.AccountTime;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingRequest;
import software.amazon.awssdk.services.lambda.model.UpdateEventSourceMappingRequest;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** A queue and the endpoint of a function, in an account of their own whose clock is frozen. */
final class MappedQueue implements AutoCloseable {

    final Sns aws;
    final FunctionEndpoint function;
    final String arn;
    private final LambdaClient lambda;
    private UUID mapping;

    MappedQueue(Map<String, String> attributes) {
        this(Sns.newAccount(), new FunctionEndpoint(), attributes);
    }

    MappedQueue(Sns aws, FunctionEndpoint function, Map<String, String> attributes) {
        this.aws = aws;
        this.function = function;
        this.lambda = Management.client(aws.server, aws.account, Sns.REGION);
        aws.server.bean(ClockRegistry.class).freeze(aws.account);
        this.arn = aws.queue(attributes);
    }

    static MappedQueue standard() {
        return new MappedQueue(Map.of());
    }

    static MappedQueue fifo() {
        return new MappedQueue(Map.of("FifoQueue", "true"));
    }

    void map() {
        map(members -> {});
    }

    void map(Consumer<CreateEventSourceMappingRequest.Builder> members) {
        map(new FunctionDefinition(function.url(), null, null, false), members);
    }

    void map(FunctionDefinition definition, Consumer<CreateEventSourceMappingRequest.Builder> members) {
        String name = Sns.newName();
        functions().createFunction(new FunctionKey(aws.account, Sns.REGION, name), definition);
        mapping = UUID.fromString(lambda.createEventSourceMapping(
                        request -> members.accept(request.functionName(name).eventSourceArn(arn)))
                .uuid());
    }

    void update(Consumer<UpdateEventSourceMappingRequest.Builder> members) {
        lambda.updateEventSourceMapping(request -> members.accept(request.uuid(mapping.toString())));
    }

    UUID mapping() {
        return mapping;
    }

    String url() {
        return aws.url(arn);
    }

    /** Returns the message IDs. */
    List<String> send(String... bodies) {
        return Stream.of(bodies)
                .map(body -> aws.sqs
                        .sendMessage(request -> request.queueUrl(url()).messageBody(body))
                        .messageId())
                .toList();
    }

    String sendToGroup(String group, String body) {
        return aws.sqs
                .sendMessage(request -> request.queueUrl(url())
                        .messageBody(body)
                        .messageGroupId(group)
                        .messageDeduplicationId(arn.endsWith(".fifo") ? Sns.newName() : null))
                .messageId();
    }

    /** Waits until the mapping has done all that it can do at this time. */
    void awaitIdle() {
        assertThat(pollers().awaitIdle(aws.account, Patience.TIMEOUT).join()).isTrue();
    }

    void advance(Duration time) {
        aws.server.bean(AccountTime.class).advance(aws.account, time);
    }

    /** The bodies of each event so far. */
    List<List<String>> batches() {
        return function.invocations().stream()
                .map(FunctionEndpoint.Invocation::bodies)
                .toList();
    }

    int visible() {
        return count(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES);
    }

    int inFlight() {
        return count(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE);
    }

    /** When the last message of the queue becomes visible, in epoch milliseconds. */
    long hiddenUntil() {
        Queue queue = aws.server
                .bean(QueueService.class)
                .find(QueueArn.parse(arn).orElseThrow().key())
                .orElseThrow();
        String table = queue.isFifo() ? "fifo_delivery" : "delivery";
        return aws.server
                .database()
                .jdbc()
                .queryForObject("SELECT max(visible_at) FROM " + table + " WHERE queue_id = ?", Long.class, queue.id());
    }

    /** Reads both counts in one request, because two would miss a message that changes its state between them. */
    int size() {
        return count(
                QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
                QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE);
    }

    void awaitEmpty() {
        await().until(() -> size() == 0);
    }

    private int count(QueueAttributeName... names) {
        Map<QueueAttributeName, String> counts = aws.sqs
                .getQueueAttributes(request -> request.queueUrl(url()).attributeNames(names))
                .attributes();
        return Stream.of(names).map(counts::get).mapToInt(Integer::parseInt).sum();
    }

    List<String> warnings() {
        return aws.server.bean(AccountWarningLog.class).of(List.of(aws.account));
    }

    PollerSupervisor pollers() {
        return aws.server.bean(PollerSupervisor.class);
    }

    private FunctionService functions() {
        return aws.server.bean(FunctionService.class);
    }

    @Override
    public void close() {
        if (mapping != null) {
            lambda.deleteEventSourceMapping(request -> request.uuid(mapping.toString()));
        }
        lambda.close();
        function.close();
    }
}
