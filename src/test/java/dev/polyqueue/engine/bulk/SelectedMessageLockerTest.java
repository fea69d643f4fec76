package dev.polyqueue.engine.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.bulk.CurrentMessageRepository.Current;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import java.util.List;
import org.junit.jupiter.api.Test;

class SelectedMessageLockerTest {

    @Test
    void aMessageThatKeepsMovingIsSearchedForOnceAndThenFollowed() {
        BulkOperation named = new BulkOperation(mock(), mock(), BulkAction.DELETE, 0, true);
        Current received = new Current(Queued.standard(1, 2, 7), 1, Attempts.stored(null));
        Current retried = new Current(Queued.standard(1, 3, 7), 2, Attempts.stored(null));
        CurrentMessageRepository repository = mock();
        when(repository.search(any(), any())).thenReturn(List.of(received));
        when(repository.follow(any(), any())).thenReturn(List.of()).thenReturn(List.of(retried));
        when(repository.lock(any(), any()))
                .thenReturn(List.of())
                .thenReturn(List.of())
                .thenReturn(List.of(retried));

        assertThat(new SelectedMessageLocker(repository, mock()).lock(named, List.of(Queued.standard(0, 1, 7)), 0))
                .containsValue(retried.position());
        verify(repository).search(any(), any());
    }
}
