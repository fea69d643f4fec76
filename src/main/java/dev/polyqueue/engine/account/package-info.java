/** Accounts, which own queues and topics, and their attributes. */
@NullMarked
package dev.polyqueue.engine.account;

import org.jspecify.annotations.NullMarked;
