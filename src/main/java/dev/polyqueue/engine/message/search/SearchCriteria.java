package dev.polyqueue.engine.message.search;

import java.util.List;

/**
 * What messages must have in common. Empty texts select all. A search for a part of the body also finds all messages
 * whose bodies may be encoded, as in Base64. The caller decodes them and decides.
 *
 * @param order that of standard queues. FIFO queues are always read in the order of their message groups
 * @param text a part of the body in any case
 * @param ids ids of which at most one exists. If a message has it, only that one is returned, whatever its body
 * @param inBody another part of the body
 * @param inAttributes a part of the name or value of an attribute
 * @param messageGroup the message group of a FIFO queue
 * @param source the queue that they were dead-lettered from
 * @param sentFrom epoch milliseconds
 * @param sentUntil epoch milliseconds; messages sent then or later are not selected
 * @param bodyBytes how much of each body to return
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
        int bodyBytes) {}
