/** Tests the YAML reader and writer. */
@NullMarked
package dev.polyqueue.platform.yaml;

import org.jspecify.annotations.NullMarked;
