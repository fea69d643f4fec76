package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.Message;
import java.util.List;

/**
 * The conditions of a search. An empty text matches every message. A search in the body also returns all messages whose
 * bodies may be encoded, for example in Base64; the caller decodes and checks these.
 *
 * @param order the order for standard queues. FIFO queues are always read in the order of their message groups
 * @param text a part of the body, in upper or lower case
 * @param ids message IDs, of which at most one exists. If one does, only that message is returned, whatever its body
 * @param inBody another part of the body. A number is found in any spelling
 * @param inAttributes a part of the name or value of an attribute, likewise, or a binary value in Base64
 * @param messageGroup the message group of a FIFO queue
 * @param source the queue that the messages were dead-lettered from
 * @param sentFrom epoch milliseconds, inclusive
 * @param sentUntil epoch milliseconds, exclusive
 * @param archive applies only to the state {@link MessageState#ARCHIVED}
 * @param bodyBytes how many bytes of each body to return
 * @param withExpired whether to find even the messages that only await their deletion, in a queue or an archive
 */
public record SearchCriteria(
        MessageState state,
        SearchOrder order,
        String text,
        List<Long> ids,
        String inBody,
        String inAttributes,
        String messageGroup,
        String source,
        long sentFrom,
        long sentUntil,
        ArchiveCriteria archive,
        int bodyBytes,
        boolean withExpired) {

    /** The conditions of a search for what users can see. */
    public SearchCriteria(
            MessageState state,
            SearchOrder order,
            String text,
            List<Long> ids,
            String inBody,
            String inAttributes,
            String messageGroup,
            String source,
            long sentFrom,
            long sentUntil,
            ArchiveCriteria archive,
            int bodyBytes) {
        this(
                state,
                order,
                text,
                ids,
                inBody,
                inAttributes,
                messageGroup,
                source,
                sentFrom,
                sentUntil,
                archive,
                bodyBytes,
                false);
    }

    /** The same conditions for everything that is still stored. */
    public SearchCriteria andExpired() {
        return new SearchCriteria(
                state,
                order,
                text,
                ids,
                inBody,
                inAttributes,
                messageGroup,
                source,
                sentFrom,
                sentUntil,
                archive,
                bodyBytes,
                true);
    }

    /** Checks a message that was found by its ID against the conditions that only the database's search checks. */
    public boolean admits(Message message, MessageState actual) {
        return (state == MessageState.ANY || state == actual)
                && message.sentAt() >= sentFrom
                && message.sentAt() < sentUntil
                && (source.isEmpty() || source.equals(message.deadLetterSource()));
    }

    /** The same conditions, for the messages among them that were sent before a time. */
    public SearchCriteria sentBefore(long end) {
        long until = Math.min(sentUntil, end);
        return new SearchCriteria(
                state,
                order,
                text,
                ids,
                inBody,
                inAttributes,
                messageGroup,
                source,
                sentFrom,
                until,
                archive,
                bodyBytes,
                withExpired);
    }

    /** The same conditions for messages in another state, or read in another way. */
    public SearchCriteria with(MessageState newState, SearchOrder newOrder, int newBodyBytes) {
        return new SearchCriteria(
                newState,
                newOrder,
                text,
                ids,
                inBody,
                inAttributes,
                messageGroup,
                source,
                sentFrom,
                sentUntil,
                archive,
                newBodyBytes,
                withExpired);
    }
}
