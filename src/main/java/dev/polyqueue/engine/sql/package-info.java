/** Support for repositories: array parameters, SQL fragments and a JSON column converter. */
@NullMarked
package dev.polyqueue.engine.sql;

import org.jspecify.annotations.NullMarked;
