/**
 * Checks, before anything starts, that each of the user's settings exists and has a valid value.
 *
 * <p>{@link dev.polyqueue.platform.settings.Settings} is the entry point. The settings themselves are records annotated
 * with {@code @ConfigurationProperties}, defined next to the code that uses them; this package knows none of them by
 * name.
 */
@NullMarked
package dev.polyqueue.platform.settings;

import org.jspecify.annotations.NullMarked;
