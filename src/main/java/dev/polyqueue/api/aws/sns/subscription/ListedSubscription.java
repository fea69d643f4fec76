package dev.polyqueue.api.aws.sns.subscription;

/** @param subscriptionArn the ARN, or {@code PendingConfirmation} */
record ListedSubscription(String subscriptionArn, String owner, String protocol, String endpoint, String topicArn) {}
