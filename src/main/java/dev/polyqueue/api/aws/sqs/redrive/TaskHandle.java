package dev.polyqueue.api.aws.sqs.redrive;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.redrive.MoveTask;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;

/** The handle by which clients refer to a move task: a JSON object in base64 (contract section 2.18). */
record TaskHandle(String taskId, String sourceArn) {

    private static final String TASK_ID = "taskId";
    private static final String SOURCE_ARN = "sourceArn";

    static TaskHandle of(MoveTask task) {
        return new TaskHandle(task.id(), QueueArn.of(task.source()).toString());
    }

    static TaskHandle parse(String handle) {
        try {
            if (Json.read(Base64.getDecoder().decode(handle)) instanceof Map<?, ?> members
                    && members.get(TASK_ID) instanceof String taskId
                    && members.get(SOURCE_ARN) instanceof String sourceArn
                    && QueueNames.isVisibleAscii(taskId)) {
                return new TaskHandle(taskId, sourceArn);
            }
        } catch (IllegalArgumentException | JacksonException _) {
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
