/**
 * The requests with which tests wait for events, requests, faults and idle queues, and the texts that explain why a
 * check has failed.
 */
@NullMarked
package dev.polyqueue.admin.testtools.check;

import org.jspecify.annotations.NullMarked;
