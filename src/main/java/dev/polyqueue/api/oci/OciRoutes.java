package dev.polyqueue.api.oci;

import dev.polyqueue.engine.database.Transactions;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.ReceiptHandles;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import dev.polyqueue.security.keys.Rights;
import dev.polyqueue.platform.web.PathTemplate;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Every URL of the API and the operation behind it (contract sections 2.1 and 3.1). */
final class OciRoutes {

    private static final String CREATE_QUEUE = "CreateQueue";

    /** Whoever may use an operation on one message may also use the one on several. */
    private static final Map<String, String> SINGLE =
            Map.of("DeleteMessages", "DeleteMessage", "UpdateMessages", "UpdateMessage");

    final List<Route> routes = new ArrayList<>();
    private final QueueService queues;
    private final QueueDirectory directory;
    private final QueueOperations queueOperations;
    private final GroupOperations groupOperations;

    OciRoutes(
            QueueService queues,
            MessageService messages,
            WorkRequestService workRequestStore,
            Transactions transactions,
            ReceiptHandles handles,
            Clock clock,
            MeterRegistry meters,
            OciSettings settings) {
        this.queues = queues;
        String region = settings.region();
        directory = new QueueDirectory(queues, workRequestStore, clock, region);
        WorkRequests workRequests = new WorkRequests(workRequestStore, clock, settings.workRequestDelay(), region);
        Changes changes = new Changes(queues, workRequests, transactions);
        queueOperations = new QueueOperations(directory, queues, messages, changes, clock, region);
        groupOperations = new GroupOperations(directory, queues, changes, clock);
        addManagement(queueOperations, groupOperations, new WorkRequestOperations(workRequestStore, clock));
        addMessages(messages, handles, clock, new OciMetrics(meters));
    }

    QueueOperations queues() {
        return queueOperations;
    }

    GroupOperations groups() {
        return groupOperations;
    }

    private void addManagement(QueueOperations queues, GroupOperations groups, WorkRequestOperations workRequests) {
        String queue = "queues/{queueId}";
        add(CREATE_QUEUE, "POST", "queues", queues::create);
        add("ListQueues", "GET", "queues", queues::list);
        add("GetQueue", "GET", queue, queues::get);
        add("UpdateQueue", "PUT", queue, queues::update);
        add("DeleteQueue", "DELETE", queue, queues::delete);
        add("PurgeQueue", "POST", queue + "/actions/purge", queues::purge);
        add("ChangeQueueCompartment", "POST", queue + "/actions/changeCompartment", queues::changeCompartment);

        String group = "consumerGroups/{consumerGroupId}";
        add("CreateConsumerGroup", "POST", "consumerGroups", groups::create);
        add("ListConsumerGroups", "GET", "consumerGroups", groups::list);
        add("GetConsumerGroup", "GET", group, groups::get);
        add("UpdateConsumerGroup", "PUT", group, groups::update);
        add("DeleteConsumerGroup", "DELETE", group, groups::delete);

        String workRequest = "workRequests/{workRequestId}";
        add("ListWorkRequests", "GET", "workRequests", workRequests::list);
        add("GetWorkRequest", "GET", workRequest, workRequests::get);
        add("ListWorkRequestErrors", "GET", workRequest + "/errors", workRequests::listErrors);
        add("ListWorkRequestLogs", "GET", workRequest + "/logs", workRequests::listLogs);
    }

    private void addMessages(MessageService messages, ReceiptHandles handles, Clock clock, OciMetrics metrics) {
        Receipts receipts = new Receipts(handles);
        String queue = "queues/{queueId}";
        String message = queue + "/messages/{messageReceipt}";
        addAsync("PutMessages", "POST", queue + "/messages", new PutMessages(directory, messages, metrics));
        addAsync("GetMessages", "GET", queue + "/messages", new GetMessages(directory, messages, handles, metrics));
        DeleteMessages delete = new DeleteMessages(directory, messages, receipts);
        addAsync("DeleteMessage", "DELETE", message, delete::deleteOne);
        addAsync("DeleteMessages", "POST", queue + "/messages/actions/deleteMessages", delete::deleteBatch);
        UpdateMessages update = new UpdateMessages(directory, messages, receipts, clock);
        addAsync("UpdateMessage", "PUT", message, update::updateOne);
        addAsync("UpdateMessages", "POST", queue + "/messages/actions/updateMessages", update::updateBatch);
        addAsync("GetStats", "GET", queue + "/stats", new GetStats(directory, messages));
        addAsync("ListChannels", "GET", queue + "/channels", new ListChannels(directory, messages));
    }

    /** Adds an operation that answers at once. */
    private void add(String operation, String method, String path, Function<Call, OciResponse> action) {
        addAsync(operation, method, path, call -> CompletableFuture.completedFuture(action.apply(call)));
    }

    /** @param path parts in braces are variable */
    private void addAsync(String operation, String method, String path, Action action) {
        routes.add(new Route(operation, method, PathTemplate.of(path), action));
    }

    /** Runs an operation. Reports errors as {@link OciException}, thrown or through the future. */
    @FunctionalInterface
    interface Action {
        CompletableFuture<OciResponse> run(Call call);
    }

    record Route(String operation, String method, PathTemplate template, Action action) {}

    /**
     * A matched operation.
     *
     * @param operation its name, such as {@code GetQueue}
     * @param variables the variable parts of the path, decoded
     */
    record Match(String operation, Action action, List<String> variables) {}

    /**
     * @param segments the decoded parts of the path
     * @throws OciException if the path is unknown or does not support the method
     */
    Match find(String method, List<String> segments) {
        boolean pathExists = false;
        for (Route route : routes) {
            Optional<List<String>> variables = route.template
                    .match(segments)
                    .filter(values -> values.stream().noneMatch(String::isEmpty));
            if (variables.isPresent()) {
                pathExists = true;
                if (route.method.equals(method)) {
                    return new Match(route.operation, route.action, variables.get());
                }
            }
        }
        throw pathExists ? OciErrors.methodNotAllowed(method) : OciErrors.noSuchPath();
    }

    /** The display name of the queue that a request is for; null if it is for none, or the queue does not exist. */
    @Nullable
    String queueName(Match match, Call call) {
        if (match.operation.equals(CREATE_QUEUE)) {
            return call.fields().text(OciQueue.DISPLAY_NAME);
        }
        Ocid queue =
                call.path().isEmpty() ? null : Ocid.parse(Ocid.QUEUE, StringUtils.delete(call.id(), Ocid.DEAD_LETTERS));
        return queue == null
                ? null
                : queues.find(queue.key())
                        .map(found -> new OciQueue(found).displayName())
                        .orElse(null);
    }

    /**
     * Checks that the rights of the caller include the operation, and the queue that it is for.
     *
     * @throws OciException if not
     */
    void checkRights(Match match, Call call) {
        Rights rights = call.rights();
        String operation = match.operation;
        if (!rights.allowsAction(operation) && !rights.allowsAction(SINGLE.getOrDefault(operation, operation))) {
            throw OciErrors.notAllowed("use " + operation);
        }
        if (rights.restrictsQueues()) {
            queueNames(match, call)
                    .filter(name -> !rights.allowsQueue(name))
                    .findFirst()
                    .ifPresent(name -> {
                        throw OciErrors.notAllowed("use the queue " + name);
                    });
        }
    }

    /** The display names of all queues that a request names. Those that it lists are selected later. */
    private Stream<String> queueNames(Match match, Call call) {
        Stream<@Nullable String> names = switch (match.operation) {
            case CREATE_QUEUE, "UpdateQueue" ->
                Stream.of(queueName(match, call), call.fields().text(OciQueue.DISPLAY_NAME));
            case "CreateConsumerGroup" -> Stream.of(nameOf(call.fields().text("queueId")));
            case "GetConsumerGroup", "UpdateConsumerGroup", "DeleteConsumerGroup" ->
                directory.findGroup(call.id()).stream()
                        .map(group -> group.queue().displayName());
            default -> Stream.of(queueName(match, call));
        };
        return names.filter(Objects::nonNull).map(Objects::requireNonNull);
    }

    private @Nullable String nameOf(@Nullable String ocid) {
        return ocid == null
                ? null
                : directory.find(ocid).map(OciQueue::displayName).orElse(null);
    }

    /** The names of all operations. */
    Set<String> names() {
        return routes.stream().map(route -> route.operation).collect(Collectors.toSet());
    }
}
