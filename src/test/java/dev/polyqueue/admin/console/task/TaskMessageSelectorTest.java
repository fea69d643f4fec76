package dev.polyqueue.admin.console.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.bulk.BulkScope;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.MessageScanService;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.security.keys.Role;
import dev.polyqueue.testing.LogCapture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TaskMessageSelectorTest {

    private final BulkTaskService tasks = mock();
    private final MessageScanService scanner = mock();
    private final BulkTask task = mock();
    private final ConsoleMessageFilter all = ConsoleMessageFilter.of(Map.of(), mock());
    private final List<Runnable> running = new ArrayList<>();
    private final TaskMessageSelector selector = new TaskMessageSelector(
            tasks,
            mock(),
            scanner,
            mock(),
            new DatabaseTimeouts(Duration.ZERO, Duration.ZERO, Duration.ZERO),
            running::add);

    @RegisterExtension
    final LogCapture log = new LogCapture(TaskMessageSelector.class);

    private void select(Role role) {
        BulkScope scope = BulkScope.of(all.criteria(), false);
        selector.search(
                new TaskMessageSelector.Job(mock(), mock(), () -> task, scope, role == Role.VIEWER, (_, _) -> {}), all);
    }

    private void delete() {
        select(Role.OPERATOR);
    }

    @Test
    void viewersHaveTheirOwnTurns() {
        select(Role.VIEWER);
        select(Role.VIEWER);
        assertThatThrownBy(() -> select(Role.VIEWER)).isInstanceOf(OverloadedException.class);
        select(Role.OPERATOR);
        select(Role.OPERATOR);
        delete();
        delete();
        assertThatThrownBy(this::delete).isInstanceOf(OverloadedException.class);

        running.removeFirst().run();
        assertThatThrownBy(this::delete).isInstanceOf(OverloadedException.class);
        select(Role.VIEWER);
        running.remove(1).run();
        delete();

        assertThat(running).hasSize(6);
    }

    @Test
    void anAbortedScanFailsItsTaskWithTheReason() {
        QueueKey queue = mock();
        when(task.queue()).thenReturn(queue);
        when(scanner.scan(any(), any(), any(), any(), any())).thenThrow(new ScanAbortedException("Too slow"));

        select(Role.VIEWER);
        running.getFirst().run();

        verify(tasks).fail(task, "Too slow");
        assertThat(log.lines()).anyMatch(line -> line.endsWith("Too slow"));
        assertThat(log.warningsWithStackTrace()).noneMatch(line -> line.endsWith("Too slow"));
    }
}
