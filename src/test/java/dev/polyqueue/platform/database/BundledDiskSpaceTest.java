package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.platform.postgres.Disk;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;

/** The reserve is 800 bytes, so the archives give way at 900, and 100 are for selections. */
class BundledDiskSpaceTest {

    private final Disk disk = mock();
    private final BundledDiskSpace space = new BundledDiskSpace(disk, mock(), mock());

    private void set(long freeWithoutSelections, long selections) {
        when(disk.reserve()).thenReturn(800L);
        when(disk.free()).thenReturn(freeWithoutSelections - selections);
        space.selectionsTake(selections);
    }

    @Test
    void selectionsInTheirPartOfTheReserveCostArchivesAndSendsNothing() {
        set(900, 100);

        space.require(10);

        assertThat(space.spare()).isZero();
        assertThat(space.isAboutToRefuse()).isFalse();
    }

    @Test
    void theRestOfTheReserveStaysFree() {
        set(900, 201);

        assertThat(space.spare()).isEqualTo(-101);
        assertThatThrownBy(() -> space.require(0)).isInstanceOf(DataAccessException.class);
    }

    @Test
    void selectionsGetMoreOnlyFromSpaceThatTheArchivesCannotUse() {
        set(2_900, 0);
        assertThat(space.roomForSelections(1_000)).isEqualTo(100);
        assertThat(space.roomForSelections(600)).isEqualTo(300);

        set(2_900, 300);
        assertThat(space.roomForSelections(600)).isEqualTo(300);
        assertThat(space.spare()).isGreaterThan(2 * 600);
        assertThat(space.lastingRoomForSelections()).isEqualTo(100);

        set(0, 0);
        assertThat(space.roomForSelections(600)).isEqualTo(100);
    }
}
