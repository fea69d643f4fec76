/** Shows how messages flow between topics, queues and consumer groups. */
@NullMarked
package dev.polyqueue.admin.console.diagram;

import org.jspecify.annotations.NullMarked;
