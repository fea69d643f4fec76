package dev.polyqueue.api.aws.sqs.redrive;

import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.List;

record ListMessageMoveTasksResult(
        @QueryName("ListMessageMoveTasksResultEntry") List<ListMessageMoveTasksResultEntry> results) {}
