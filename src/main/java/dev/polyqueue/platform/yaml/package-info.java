/**
 * Reads YAML files that people write, and reports all their mistakes at once, each with its line.
 */
@NullMarked
package dev.polyqueue.platform.yaml;

import org.jspecify.annotations.NullMarked;
