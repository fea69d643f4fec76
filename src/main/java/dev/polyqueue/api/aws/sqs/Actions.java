package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.ReceiptHandles;
import dev.polyqueue.engine.message.SendRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.engine.time.Alarms;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.api.aws.sqs.MessageDraft.CheckedMessage;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The actions of the API by name. */
public final class Actions {

    /**
     * An action. It reads all its parameters before it checks any, because a value of the wrong type is refused first
     * (contract section 2). The call and the returned future may fail with an
     * {@link SqsException} or an {@link dev.polyqueue.engine.EngineException}.
     */
    @FunctionalInterface
    interface Action {
        CompletableFuture<? extends Result> run(Parameters in, Call call);
    }

    /** The actions that block only to find their queue, and not if it is cached. */
    private static final Set<String> MESSAGE_ACTIONS = Set.of(
            "SendMessage",
            "SendMessageBatch",
            "ReceiveMessage",
            "DeleteMessage",
            "DeleteMessageBatch",
            "ChangeMessageVisibility",
            "ChangeMessageVisibilityBatch");

    private final Map<String, Action> byName = new HashMap<>();
    private final QueueDirectory directory;
    private final QueueOperations queue;
    private final SendMessage send;
    private final PeekMessages peek;

    Actions(
            QueueService queues,
            QueueCache cache,
            MessageService messages,
            MoveTaskService tasks,
            ReceiptHandles handles,
            Alarms alarms,
            Clocks clocks,
            SqsSettings settings) {
        directory = new QueueDirectory(queues, cache);
        Receipts receipts = new Receipts(handles);

        queue = new QueueOperations(queues, messages, directory, clocks, settings.strict());
        byName.put("CreateQueue", queue::create);
        byName.put("GetQueueUrl", queue::getUrl);
        byName.put("ListQueues", queue::list);
        byName.put("ListDeadLetterSourceQueues", queue::listDeadLetterSources);
        byName.put("GetQueueAttributes", queue::getAttributes);
        byName.put("SetQueueAttributes", queue::setAttributes);
        byName.put("PurgeQueue", queue::purge);
        byName.put("DeleteQueue", queue::delete);

        Tags tags = new Tags(directory);
        byName.put("TagQueue", tags::tag);
        byName.put("UntagQueue", tags::untag);
        byName.put("ListQueueTags", tags::list);

        Permissions permissions = new Permissions(directory);
        byName.put("AddPermission", permissions::add);
        byName.put("RemovePermission", permissions::remove);

        send = new SendMessage(messages, queues, directory);
        byName.put("SendMessage", send::single);
        byName.put("SendMessageBatch", send::batch);

        InFlightLimit inFlight = new InFlightLimit(messages, alarms, clocks, settings.inFlightLimit());
        byName.put("ReceiveMessage", new ReceiveMessage(messages, inFlight, directory, receipts)::receive);

        DeleteMessage delete = new DeleteMessage(messages, directory, receipts);
        byName.put("DeleteMessage", delete::single);
        byName.put("DeleteMessageBatch", delete::batch);

        ChangeMessageVisibility change = new ChangeMessageVisibility(messages, directory, receipts, clocks);
        byName.put("ChangeMessageVisibility", change::single);
        byName.put("ChangeMessageVisibilityBatch", change::batch);

        MoveTaskOperations moves = new MoveTaskOperations(queues, messages, tasks, directory);
        byName.put("StartMessageMoveTask", moves::start);
        byName.put("CancelMessageMoveTask", moves::cancel);
        byName.put("ListMessageMoveTasks", moves::list);

        this.peek = new PeekMessages(messages, directory, clocks);
    }

    /** Forgets which queues an account has just deleted or purged. */
    void forget(String account) {
        queue.forget(account);
    }

    QueueOperations queues() {
        return queue;
    }

    /** The names of all actions. */
    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /** @throws SqsException if there is no action with that name */
    Action named(String name) {
        Action action = byName.get(name);
        if (action == null) {
            throw SqsError.UNKNOWN_OPERATION.exception(name);
        }
        return action;
    }

    /** Whether the thread that calls an action may have to wait for the database. */
    boolean mayBlock(String name, Parameters in, Call call) {
        return !MESSAGE_ACTIONS.contains(name) || !directory.isCached(in.text(Member.QUEUE_URL), call);
    }

    /** What to store where when messages are sent to a queue. */
    List<SendRequest> requests(Queue queue, List<CheckedMessage> messages) {
        return send.requests(queue, messages);
    }

    /** Shows the messages of a queue without receiving them. This is not an action of the API. */
    CompletableFuture<? extends Result> peek(PeekMessages.Request request, Call call) {
        return peek.run(request, call);
    }
}
