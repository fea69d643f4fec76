package dev.polyqueue.engine.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.transaction.DiskSpace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectionSpaceServiceTest {

    /** The room is 300 bytes, of which 150 stay when the disk fills, and 10 more are wanted. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            action | viewer | used | spare | archived | fits
            SELECT | true   | 40   | 100   | 1        | true
            SELECT | true   | 41   | 1000  | 1        | false
            SELECT | true   | 0    | 99    | 1        | false
            SELECT | false  | 190  | 100   | 1        | true
            SELECT | false  | 191  | 100   | 1        | false
            SELECT | false  | 0    | 99    | 0        | false
            DELETE | false  | 290  | -1    | 1        | true
            DELETE | false  | 291  | 1000  | 1        | false
            DELETE | false  | 1000 | -1    | 0        | true
            """)
    void viewersLeaveRoomForOperatorsAndSelectionsForTasks(
            BulkAction action, boolean viewer, long used, long spare, long archived, boolean fits) {
        SelectedMessageRepository selected = mock();
        when(selected.fileBytes()).thenReturn(used);
        ArchiveService archives = mock();
        when(archives.totals()).thenReturn(new ArchiveService.Totals(archived, archived, 1, 0));
        DiskSpace disk = mock();
        when(disk.roomForSelections(anyLong())).thenReturn(300L);
        when(disk.lastingRoomForSelections()).thenReturn(150L);
        when(disk.spare()).thenReturn(spare);
        SelectionSpaceService space = new SelectionSpaceService(selected, archives, disk);

        ScanAbortedException refusal =
                catchThrowableOfType(ScanAbortedException.class, () -> space.require(action, viewer, 10));

        assertThat(refusal == null).isEqualTo(fits);
        verify(disk).selectionsTake(used);
    }
}
