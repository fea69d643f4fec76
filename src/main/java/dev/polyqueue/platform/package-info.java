/**
 * What makes a server of the engine and the APIs: settings, database, web server, metrics, and its start and stop.
 */
@NullMarked
package dev.polyqueue.platform;

import org.jspecify.annotations.NullMarked;
