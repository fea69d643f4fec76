package dev.polyqueue.faults;

/** What the {@link Checker} demands of a history. */
enum Rule {
    /** A message that was acknowledged or delivered stays until a client deletes it. */
    NOTHING_LOST,
    /**
     * A message for several queues or consumer groups reaches all of them or none, even if its send got no response.
     */
    ALL_OR_NONE,
    /** A queue gets one copy of a published message, so all its deliveries have the same message ID. */
    NOTHING_DOUBLED,
    /** A delivered message was sent before, and was meant for this queue or consumer group. */
    NOTHING_INVENTED,
    /** A request that begins after the deletion of a message was acknowledged does not find it. */
    DELETED_FOR_GOOD,
    /** A message is not delivered within the visibility timeout that a receive or a change of visibility has set. */
    ONE_HOLDER_OF_A_MESSAGE,
    /**
     * A FIFO message is not delivered while another consumer holds an earlier one of its message group, or in OCI any
     * one. In OCI, it is not extended then either.
     */
    ONE_HOLDER_OF_A_MESSAGE_GROUP,
    /**
     * Sequence numbers follow the order of sending, and a FIFO message is delivered only with or after the earlier
     * ones.
     */
    FIFO_ORDER,
    /** A FIFO message that is sent again with its deduplication ID keeps its one sequence number. */
    FIFO_DEDUPLICATION,
    /** Every delivery of a message has a higher receive count than those before, so no receive was forgotten. */
    RECEIVE_COUNT_GROWS,
    /** A receipt handle works as long as its API says, and no longer. */
    RECEIPT_HANDLES,
    /** In the end, a message is in the archive of each queue that has delivered it, once, and in no other. */
    ARCHIVED_ONCE,
    /** After a fault has healed, every server sends, delivers and deletes on every queue again. */
    PROGRESS
}
