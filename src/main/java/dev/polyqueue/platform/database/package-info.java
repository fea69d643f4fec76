/**
 * Starts the bundled database or waits for an external one, migrates the schema, and gives every call a deadline.
 *
 * <p>The URL is published as Spring Boot's {@code JdbcConnectionDetails}, whose getters block until the database is
 * ready, so no bean can use it too early.
 */
@NullMarked
package dev.polyqueue.platform.database;

import org.jspecify.annotations.NullMarked;
