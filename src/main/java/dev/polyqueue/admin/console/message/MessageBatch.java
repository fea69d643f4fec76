package dev.polyqueue.admin.console.message;

import java.util.List;

/**
 * The front of a message group.
 *
 * @param messages in the order of delivery, at most 20; empty if the group has none
 */
record MessageBatch(List<MessageView> messages) {}
