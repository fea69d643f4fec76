/**
 * The interfaces through which the console and the test tools use an API. The APIs themselves are in the subpackages.
 */
@NullMarked
package dev.polyqueue.api;

import org.jspecify.annotations.NullMarked;
