/** The infrastructure around the engine and the APIs: settings, database, web server, metrics, startup and shutdown. */
@NullMarked
package dev.polyqueue.platform;

import org.jspecify.annotations.NullMarked;
