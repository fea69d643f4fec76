package dev.polyqueue.api.mns.subscription;

/** An entry of a list of subscriptions. It has attributes only if the request asks for them. */
sealed interface ListedSubscription permits SubscriptionSummary, SubscriptionMeta {}
