/**
 * Sends, receives and deletes messages. Start reading at {@link dev.polyqueue.engine.message.MessageService}; long
 * polls wait in {@link dev.polyqueue.engine.message.ReceiverRegistry}. The subpackages run the transactions and hold the SQL,
 * whose placeholders {@link dev.polyqueue.engine.message.MessageSql} explains.
 */
@NullMarked
package dev.polyqueue.engine.message;

import org.jspecify.annotations.NullMarked;
