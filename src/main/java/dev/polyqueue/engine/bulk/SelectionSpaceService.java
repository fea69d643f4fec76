package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.transaction.DiskSpace;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Keeps the stored positions of selected messages within their part of the disk, which no archive can use. */
@Service
class SelectionSpaceService {

    /** Viewers may fill one share, operators' selections two, and tasks all. So each leaves room for the next. */
    private static final int SHARES = 3;

    /** Positions also fill the write-ahead log, so selections stop before the archives would have to give way. */
    private static final long MAX_MARGIN_BYTES = 16 << 20;

    private final SelectedMessageRepository selected;
    private final ArchiveService archives;
    private final DiskSpace disk;

    SelectionSpaceService(SelectedMessageRepository selected, ArchiveService archives, DiskSpace disk) {
        this.selected = selected;
        this.archives = archives;
        this.disk = disk;
    }

    /**
     * Checks that there is room for a selection or more positions. Call it in the transaction that stores them.
     *
     * @throws ScanAbortedException if there is none
     */
    void require(BulkAction action, boolean forViewer, long bytes) {
        long wanted = measure() + bytes;
        ArchiveService.Totals archived = archives.totals();
        // A selection lasts a day. If the room shrank meanwhile, viewers would have the operators' shares too
        long room = forViewer ? disk.lastingRoomForSelections() : disk.roomForSelections(archived.limit());
        long share = room / SHARES;
        long margin = Math.min(share, MAX_MARGIN_BYTES) * (forViewer ? 2 : 1);
        boolean fits = action == BulkAction.SELECT || forViewer
                ? wanted <= share * (forViewer ? 1 : 2) && disk.spare() >= margin
                : wanted <= share * SHARES || archived.messages() == 0; // a delete must work on a full disk
        if (!fits) {
            throw new ScanAbortedException("There is not enough disk space to record these messages. Narrow the"
                    + " search, free up space, or wait until earlier selections have expired");
        }
    }

    /** Runs before the archives are first trimmed, and then notices when a vacuum has shrunk the table. */
    @Scheduled(fixedDelay = 5, initialDelay = 2, timeUnit = TimeUnit.SECONDS)
    @Transactional(readOnly = true)
    public long measure() {
        long bytes = selected.fileBytes();
        disk.selectionsTake(bytes);
        return bytes;
    }
}
