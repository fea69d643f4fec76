package dev.polyqueue.admin.console.topic;

import dev.polyqueue.admin.testtools.history.EventView;
import java.util.List;

/**
 * The latest deliveries to a subscription.
 *
 * @param remembered false if the test tools are off, in which case no events are recorded
 * @param events oldest first, at most 20, without the messages' content
 */
record SubscriptionEvents(boolean remembered, List<EventView> events) {}
