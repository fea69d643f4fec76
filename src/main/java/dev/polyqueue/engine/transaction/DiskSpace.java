package dev.polyqueue.engine.transaction;

/** Keeps new messages from filling the database's disk, so that there is always room to receive and delete old ones. */
@FunctionalInterface
public interface DiskSpace {

    /** For an external database, whose disk this server cannot see. PostgreSQL's own error then refuses a send. */
    DiskSpace UNKNOWN = _ -> {};

    /** Enough for about 75 million messages, more than a scan finds within its time. */
    long UNKNOWN_ROOM_FOR_SELECTIONS = 3L << 30;

    /**
     * Checks that there is room for new data. Call it in the transaction that stores the data.
     *
     * @throws org.springframework.dao.DataAccessException for {@link Outage#DISK_FULL} if there is none
     */
    void require(long bytes);

    /** The bytes that the archives may still take; negative when they must give way to new messages. */
    default long spare() {
        return Long.MAX_VALUE;
    }

    /**
     * The most bytes that the positions of selected messages may take, without any loss to the archives.
     *
     * @param archiveLimit the size to which the archives may grow
     */
    default long roomForSelections(long archiveLimit) {
        return lastingRoomForSelections();
    }

    /** The part of {@link #roomForSelections} that stays when messages fill the disk. */
    default long lastingRoomForSelections() {
        return UNKNOWN_ROOM_FOR_SELECTIONS;
    }

    /** Reports how many bytes the positions of selected messages take now. */
    default void selectionsTake(long bytes) {}

    /** Whether new data has just been refused, or has come close to that. */
    default boolean isAboutToRefuse() {
        return false;
    }
}
