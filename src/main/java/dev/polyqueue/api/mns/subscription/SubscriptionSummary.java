package dev.polyqueue.api.mns.subscription;

/** A subscription without its attributes. */
record SubscriptionSummary(String subscriptionURL, String subscriptionName) implements ListedSubscription {}
