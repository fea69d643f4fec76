/**
 * The infrastructure around the engine and the APIs: settings, database, web server, request dispatch, OpenAPI
 * documents, metrics, startup and shutdown.
 */
@NullMarked
package dev.polyqueue.platform;

import org.jspecify.annotations.NullMarked;
