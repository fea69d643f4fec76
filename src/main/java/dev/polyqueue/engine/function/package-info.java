/**
 * Functions that run elsewhere, and the event source mappings that connect queues to them. The engine only stores both.
 * {@link dev.polyqueue.engine.function.FunctionRegistry} tells those who invoke functions what there is.
 */
@NullMarked
package dev.polyqueue.engine.function;

import org.jspecify.annotations.NullMarked;
