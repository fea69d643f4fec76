package dev.polyqueue.engine.message.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.SearchCursor.Pass;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageScanServiceTest {

    private static final Duration LONG = Duration.ofHours(1);

    private final DiskSpace disk = mock();

    private boolean scanTwoSteps(MessageState state, Duration limit) {
        MessageSearchService search = mock();
        when(search.next(any(), any(), any(), any(), anyInt(), anyLong()))
                .thenReturn(new SearchPage(
                        List.of(), Pass.BY_ID, new SearchCursor(Pass.BY_ID, Queued.standard(0, 1, 1)), 1))
                .thenReturn(new SearchPage(List.of(), Pass.BY_ID, null, 0));
        SearchCriteria criteria = mock();
        when(criteria.state()).thenReturn(state);
        return new MessageScanService(search, mock(), disk, mock())
                .scan(mock(), mock(), criteria, Deadline.after(limit), (_, _) -> true);
    }

    @Test
    void aScanEndsAtItsDeadline() {
        assertThat(scanTwoSteps(MessageState.ANY, LONG)).isTrue();
        assertThatThrownBy(() -> scanTwoSteps(MessageState.ANY, Duration.ZERO))
                .isInstanceOf(ScanAbortedException.class)
                .hasMessageContaining("The search took more than");
    }

    @Test
    void onlyAScanOfTheArchiveGivesWayToSends() {
        when(disk.spare()).thenReturn(-1L);
        assertThat(scanTwoSteps(MessageState.ARCHIVED, LONG)).isTrue();

        when(disk.isAboutToRefuse()).thenReturn(true);
        assertThat(scanTwoSteps(MessageState.ANY, LONG)).isTrue();
        assertThatThrownBy(() -> scanTwoSteps(MessageState.ARCHIVED, LONG)).hasMessageContaining("nearly full");
    }
}
