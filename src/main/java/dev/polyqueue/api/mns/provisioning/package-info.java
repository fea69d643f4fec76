/** Creates and updates the MNS queues, topics and subscriptions declared in files, by the same rules as the API. */
@NullMarked
package dev.polyqueue.api.mns.provisioning;

import org.jspecify.annotations.NullMarked;
