package dev.polyqueue.engine.bulk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessResourceFailureException;

class BulkTaskServiceTest {

    @Test
    void aFullDiskRefusesASelectionButNotADelete() {
        RuntimeException full = new DataAccessResourceFailureException("full");
        DiskSpace disk = _ -> {
            throw full;
        };
        BulkTaskRepository repository = mock();
        BulkTaskService tasks = new BulkTaskService(repository, mock(), mock(), mock(), mock(), mock(), mock(), disk);
        List<MessagePosition> messages = List.of(Queued.standard(0, 1, 1));
        BulkTask task = mock();
        when(task.action()).thenReturn(BulkAction.SELECT);

        assertThatThrownBy(() -> tasks.createSelection(mock(), mock(), Map.of()))
                .isSameAs(full);
        assertThatThrownBy(() -> tasks.select(task, messages, 0)).isSameAs(full);

        when(task.action()).thenReturn(BulkAction.DELETE);
        tasks.select(task, messages, 0);
        verify(repository).findForUpdateByIdAndStatusIn(any(), any());
    }
}
