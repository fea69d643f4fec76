package dev.polyqueue.api.mns;

import dev.polyqueue.engine.account.AccountAttributesService;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.ReceiptHandles;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.Publisher;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.web.PathTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All operations of the API with their methods, paths and query parameters (contract section 1.3). If several match a
 * request, the first one wins.
 */
final class Routes {

    private static final String ROOT = "";
    private static final String QUEUE = "queues/{queueName}";
    private static final String MESSAGES = QUEUE + "/messages";
    private static final String TOPIC = "topics/{topicName}";
    private static final String SUBSCRIPTION = TOPIC + "/subscriptions/{subscriptionName}";

    private static final Predicate<Query> ANY = query -> true;
    private static final Predicate<Query> OVERRIDE = query -> query.isTrue("metaoverride");
    private static final Predicate<Query> ACCOUNT_META = query -> query.isTrue("accountmeta");
    private static final Predicate<Query> PEEK = query -> query.isTrue("peekonly");
    private static final Predicate<Query> BATCH = query -> query.text("numOfMessages") != null;
    private static final Predicate<Query> HANDLE = query -> query.text("ReceiptHandle") != null;

    /** Never matches: only the body distinguishes BatchSendMessage from SendMessage, whose action handles both. */
    private static final Predicate<Query> NEVER = query -> false;

    private final List<Route> routes = new ArrayList<>();
    private final QueueOperations queue;
    private final TopicOperations topic;

    /** An operation. Reports errors as {@link MnsException}, thrown or through the future. */
    @FunctionalInterface
    interface Action {
        CompletableFuture<MnsResponse> run(Call call);
    }

    /** @param operation its name, such as {@code GetQueueAttributes} */
    private record Route(
            String operation, String method, PathTemplate template, Predicate<Query> parameters, Action action) {}

    /**
     * A matched operation.
     *
     * @param operation its name, such as {@code GetQueueAttributes}
     * @param prefix number of leading path parts that belong to the endpoint
     * @param variables the variable parts of the path, decoded
     */
    record Match(String operation, Action action, int prefix, List<String> variables) {}

    Routes(
            QueueService queues,
            MessageService messages,
            TopicService topics,
            Publisher publisher,
            AccountAttributesService accounts,
            ReceiptHandles handles,
            Clocks clocks,
            PushSender pushSender,
            MnsSettings settings) {
        queue = new QueueOperations(queues, messages, settings.strictRetention());
        add("SetQueueAttributes", "PUT", QUEUE, OVERRIDE, immediate(queue::setAttributes));
        add("CreateQueue", "PUT", QUEUE, ANY, immediate(queue::create));
        add("GetQueueAttributes", "GET", QUEUE, ANY, queue::getAttributes);
        add("DeleteQueue", "DELETE", QUEUE, ANY, immediate(queue::delete));
        add("ListQueue", "GET", "queues", ANY, queue::list);

        Receipts receipts = new Receipts(messages, handles, clocks, settings.strictHandles());
        SendMessage send = new SendMessage(queues, messages, receipts, settings.batchSendHandles());
        ReceiveMessage receive = new ReceiveMessage(queues, messages, receipts);
        PeekMessage peek = new PeekMessage(queues, messages);
        DeleteMessage delete = new DeleteMessage(queues, receipts);
        ChangeMessageVisibility visibility = new ChangeMessageVisibility(queues, receipts);
        add(SendMessage.SINGLE, "POST", MESSAGES, ANY, send::run);
        add(SendMessage.BATCH, "POST", MESSAGES, NEVER, send::run);
        add("BatchPeekMessage", "GET", MESSAGES, PEEK.and(BATCH), peek::run);
        add("PeekMessage", "GET", MESSAGES, PEEK, peek::run);
        add("BatchReceiveMessage", "GET", MESSAGES, BATCH, receive::run);
        add("ReceiveMessage", "GET", MESSAGES, ANY, receive::run);
        add("DeleteMessage", "DELETE", MESSAGES, HANDLE, delete::run);
        add("BatchDeleteMessage", "DELETE", MESSAGES, ANY, delete::runBatch);
        add("ChangeMessageVisibility", "PUT", MESSAGES, ANY, visibility::run);

        topic = new TopicOperations(topics, pushSender, queues);
        add("SetTopicAttributes", "PUT", TOPIC, OVERRIDE, immediate(topic::setAttributes));
        add("CreateTopic", "PUT", TOPIC, ANY, immediate(topic::create));
        add("GetTopicAttributes", "GET", TOPIC, ANY, topic::getAttributes);
        add("DeleteTopic", "DELETE", TOPIC, ANY, immediate(topic::delete));
        add("ListTopic", "GET", "topics", ANY, topic::list);
        add("PublishMessage", "POST", TOPIC + "/messages", ANY, new PublishMessage(topics, publisher)::run);
        add("SetSubscriptionAttributes", "PUT", SUBSCRIPTION, OVERRIDE, immediate(topic::setSubscriptionAttributes));
        add("Subscribe", "PUT", SUBSCRIPTION, ANY, immediate(topic::subscribe));
        add("GetSubscriptionAttributes", "GET", SUBSCRIPTION, ANY, immediate(topic::getSubscriptionAttributes));
        add("Unsubscribe", "DELETE", SUBSCRIPTION, ANY, immediate(topic::unsubscribe));
        add("ListSubscriptionByTopic", "GET", TOPIC + "/subscriptions", ANY, immediate(topic::listSubscriptions));

        AccountOperations account = new AccountOperations(accounts, clocks);
        add("SetAccountAttributes", "PUT", ROOT, ACCOUNT_META, immediate(account::setAttributes));
        add("GetAccountAttributes", "GET", ROOT, ACCOUNT_META, immediate(account::getAttributes));
        add("GetAccount", "GET", ROOT, query -> query.has("account"), immediate(AccountOperations::getAccount));
        add("OpenService", "POST", "commonbuy/openservice", ANY, immediate(account::openService));
    }

    private static Action immediate(Function<Call, MnsResponse> operation) {
        return call -> CompletableFuture.completedFuture(operation.apply(call));
    }

    private void add(String operation, String method, String path, Predicate<Query> parameters, Action action) {
        PathTemplate template = path.isEmpty() ? new PathTemplate(List.of()) : PathTemplate.of(path);
        routes.add(new Route(operation, method, template, parameters, action));
    }

    QueueOperations queues() {
        return queue;
    }

    TopicOperations topics() {
        return topic;
    }

    /** The names of all operations. */
    Set<String> names() {
        return routes.stream().map(route -> route.operation).collect(Collectors.toSet());
    }

    /** Name, method and path of every operation, such as {@code GetQueueAttributes GET /queues/{queueName}}. */
    List<String> described() {
        return routes.stream()
                .map(route -> route.operation + " " + route.method + " /" + String.join("/", route.template.parts()))
                .toList();
    }

    /**
     * Finds the operation of a request. Path parts before the resource are the endpoint's prefix.
     *
     * @throws MnsException if there is no such operation
     */
    Match find(String method, MnsPath path, Query query) {
        for (int from = 0; from <= path.parts().size(); from++) {
            List<String> segments = path.segments(from);
            for (Route route : routes) {
                Optional<List<String>> variables = route.template.match(segments);
                if (variables.isPresent() && route.method.equals(method) && route.parameters.test(query)) {
                    return new Match(route.operation, route.action, from, variables.get());
                }
            }
        }
        throw MnsErrors.invalidRequestUrl(method, "/" + String.join("/", path.parts()));
    }
}
