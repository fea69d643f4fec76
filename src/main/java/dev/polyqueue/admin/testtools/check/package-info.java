/**
 * Checks: the endpoints with which tests wait for events, requests, faults and idle queues, and their failure messages.
 */
@NullMarked
package dev.polyqueue.admin.testtools.check;

import org.jspecify.annotations.NullMarked;
