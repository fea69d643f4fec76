/** Shows and manages the topics and subscriptions of SNS and MNS. */
@NullMarked
package dev.polyqueue.admin.console.topic;

import org.jspecify.annotations.NullMarked;
