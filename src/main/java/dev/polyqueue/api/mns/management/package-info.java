/**
 * The MNS management API (Mns-open, version 2022-01-19): parameters in a query or a form, and JSON responses. It
 * manages the same queues, topics and subscriptions as the 2015 API, through that API's services, and adds FIFO queues,
 * dead letters and tags.
 *
 * <p>Section numbers in this package and its subpackages refer to {@code spec/mns-open.md}.
 */
@NullMarked
package dev.polyqueue.api.mns.management;

import org.jspecify.annotations.NullMarked;
