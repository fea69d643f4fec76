/**
 * What an API was asked to do and reports on later, such as the work requests of OCI.
 */
@NullMarked
package dev.polyqueue.engine.workrequest;

import org.jspecify.annotations.NullMarked;
