@NullMarked
package dev.polyqueue.admin.console;

import org.jspecify.annotations.NullMarked;
