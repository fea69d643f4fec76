package dev.polyqueue.api.aws.sns.subscription;

import org.jspecify.annotations.Nullable;

/** @param token our addition to the unsubscribe links of a server with keys */
record UnsubscribeRequest(
        @Nullable String subscriptionArn, @Nullable String token) {}
