/**
 * Reads and applies the MNS queues, topics and subscriptions that queue files and console requests declare, by the
 * rules of the API.
 */
@NullMarked
package dev.polyqueue.api.mns.provisioning;

import org.jspecify.annotations.NullMarked;
