/**
 * The database: starts the bundled one or waits for an external one, migrates the schema, and gives every call a deadline.
 *
 * <p>Nothing can use the database before it is there: its URL is published as Spring Boot's {@code JdbcConnectionDetails}, whose
 * getters block until then.
 */
@NullMarked
package dev.polyqueue.platform.database;

import org.jspecify.annotations.NullMarked;
