/**
 * Messages: {@link dev.polyqueue.engine.message.MessageService} sends, receives and deletes them, and long polls wait for them here.
 * The packages below run the transactions and hold the SQL.
 */
@NullMarked
package dev.polyqueue.engine.message;

import org.jspecify.annotations.NullMarked;
