package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.redrive.MoveTask;
import dev.polyqueue.engine.redrive.MoveTask.Failure;
import dev.polyqueue.engine.redrive.MoveTask.Status;
import dev.polyqueue.engine.redrive.MoveTaskService;
import dev.polyqueue.api.aws.sqs.protocol.Json;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** The actions on tasks that move messages out of dead-letter queues: contract sections 2.18, 2.19, 5.8. */
final class MoveTaskOperations {

    private static final int MAX_PER_SECOND = 500;
    private static final int MAX_RESULTS = 10;

    private final QueueService queues;
    private final MessageService messages;
    private final MoveTaskService tasks;
    private final QueueDirectory directory;

    MoveTaskOperations(QueueService queues, MessageService messages, MoveTaskService tasks, QueueDirectory directory) {
        this.queues = queues;
        this.messages = messages;
        this.tasks = tasks;
        this.directory = directory;
    }

    /** StartMessageMoveTask. */
    CompletableFuture<Result> start(Parameters in, Call call) {
        String sourceArn = in.text(Member.SOURCE_ARN);
        String destinationArn = in.text(Member.DESTINATION_ARN);
        Integer perSecond = in.integer(Member.MAX_MESSAGES_PER_SECOND);
        Queue source = source(sourceArn, call);
        if (perSecond != null && (perSecond < 1 || perSecond > MAX_PER_SECOND)) {
            throw SqsError.OUT_OF_RANGE.exception("MaxNumberOfMessagesPerSecond", MAX_PER_SECOND);
        }
        if (!isDeadLetterQueue(source.key())) {
            throw SqsError.NOT_A_DEAD_LETTER_QUEUE.exception();
        }
        Queue destination = destination(destinationArn, source, call);
        // Blocks for one short query at most, like the lookups before it.
        long toMove = messages.counts(source, source.primary()).join().visible();
        MoveTask task =
                tasks.start(source, destination, perSecond, toMove).orElseThrow(SqsError.MOVE_TASK_RUNNING::exception);
        String handle = Handle.of(task).text();
        return CompletableFuture.completedFuture(out -> out.text(Member.TASK_HANDLE, handle));
    }

    private Queue source(@Nullable String arn, Call call) {
        if (arn == null || arn.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("SourceArn");
        }
        return directory.findByArn(arn, Member.SOURCE_ARN, call);
    }

    private boolean isDeadLetterQueue(QueueKey key) {
        return !queues.listSources(
                        new QueueListing(key.dialect(), key.account(), key.region(), "", null, 1), key.name())
                .isEmpty();
    }

    private @Nullable Queue destination(@Nullable String arn, Queue source, Call call) {
        if (arn == null || arn.isEmpty()) {
            return null;
        }
        Queue destination = directory.findByArn(arn, Member.DESTINATION_ARN, call);
        if (!destination.key().account().equals(source.key().account())) {
            throw SqsError.RESOURCE_MISSING.exception(Member.DESTINATION_ARN.json());
        }
        if (destination.id() == source.id()) {
            throw SqsError.MOVE_TO_ITSELF.exception();
        }
        if (destination.kind() != source.kind()) {
            throw SqsError.MOVE_TO_OTHER_KIND.exception();
        }
        return destination;
    }

    /** CancelMessageMoveTask. */
    CompletableFuture<Result> cancel(Parameters in, Call call) {
        String text = in.text(Member.TASK_HANDLE);
        if (text == null || text.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("TaskHandle");
        }
        Handle handle = Handle.parse(text);
        directory.findByArn(handle.sourceArn(), Member.SOURCE_ARN, call);
        if (tasks.find(handle.taskId())
                .filter(task -> Handle.of(task).equals(handle))
                .isEmpty()) {
            throw SqsError.MOVE_TASK_MISSING.exception();
        }
        MoveTask cancelled = tasks.cancel(handle.taskId()).orElseThrow(SqsError.MOVE_TASK_NOT_ACTIVE::exception);
        return CompletableFuture.completedFuture(out -> out.number(Member.MESSAGES_MOVED, cancelled.moved()));
    }

    /** ListMessageMoveTasks. */
    CompletableFuture<Result> list(Parameters in, Call call) {
        String sourceArn = in.text(Member.SOURCE_ARN);
        Integer maxResults = in.integer(Member.MAX_RESULTS);
        Queue source = source(sourceArn, call);
        int limit = maxResults == null ? 1 : maxResults;
        if (limit < 1 || limit > MAX_RESULTS) {
            throw SqsError.OUT_OF_RANGE.exception("MaxResults", MAX_RESULTS);
        }
        List<MoveTask> latest = tasks.latest(source, limit);
        return CompletableFuture.completedFuture(out -> out.list(Member.MOVE_TASKS, latest, MoveTaskOperations::write));
    }

    private static void write(MoveTask task, Result.Writer out) {
        if (task.status() == Status.RUNNING) {
            out.text(Member.TASK_HANDLE, Handle.of(task).text());
        }
        out.text(Member.STATUS, task.status().name());
        out.text(Member.SOURCE_ARN, QueueArn.of(task.source()).toString());
        if (task.destination() != null) {
            out.text(
                    Member.DESTINATION_ARN,
                    QueueArn.of(task.source().sibling(task.destination())).toString());
        }
        if (task.perSecond() != null) {
            out.number(Member.MAX_MESSAGES_PER_SECOND, task.perSecond());
        }
        out.number(Member.MESSAGES_MOVED, task.moved());
        out.number(Member.MESSAGES_TO_MOVE, task.toMove());
        if (task.status() == Status.FAILED && task.failure() != null) {
            out.text(Member.FAILURE_REASON, reason(task.failure()));
        }
        out.number(Member.STARTED_TIMESTAMP, task.startedAt());
    }

    private static String reason(Failure failure) {
        return switch (failure) {
            case DESTINATION_MISSING, SOURCE_MISSING -> SqsError.Shape.QUEUE_DOES_NOT_EXIST.code();
            case ORIGIN_UNKNOWN -> "CouldNotDetermineMessageSource";
        };
    }

    /** The handle by which clients refer to a move task: a JSON object in base64 (contract section 2.18). */
    private record Handle(String taskId, String sourceArn) {

        private static final String TASK_ID = "taskId";
        private static final String SOURCE_ARN = "sourceArn";

        static Handle of(MoveTask task) {
            return new Handle(task.id(), QueueArn.of(task.source()).toString());
        }

        static Handle parse(String handle) {
            try {
                if (Json.read(Base64.getDecoder().decode(handle)) instanceof Map<?, ?> members
                        && members.get(TASK_ID) instanceof String taskId
                        && members.get(SOURCE_ARN) instanceof String sourceArn
                        && QueueDirectory.isVisibleAscii(taskId)) {
                    return new Handle(taskId, sourceArn);
                }
            } catch (IllegalArgumentException | JacksonException notAHandle) {
                // rejected below
            }
            throw SqsError.TASK_HANDLE.exception();
        }

        String text() {
            Map<String, Object> members = new LinkedHashMap<>();
            members.put(TASK_ID, taskId);
            members.put(SOURCE_ARN, sourceArn);
            return Base64.getEncoder().encodeToString(Json.write(members).getBytes(StandardCharsets.UTF_8));
        }
    }
}
