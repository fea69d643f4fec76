package dev.polyqueue.api.aws.sns.subscription;

/** @param subscriptionArn the ARN, or {@code pending confirmation} */
record SubscribeResult(String subscriptionArn) {}
