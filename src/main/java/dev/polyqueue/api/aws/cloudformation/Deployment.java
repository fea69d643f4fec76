package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.Partition;

/** The account and region of a stack, or of the test. */
record Deployment(String account, String region) {

    String partition() {
        return Arn.partitionOf(region);
    }

    String urlSuffix() {
        return Partition.of(region).dnsSuffix();
    }

    Arn arn(String service, String resource) {
        return new Arn(partition(), service, region, account, resource);
    }

    /** A queue's URL without its last segment. */
    String queueUrlPrefix() {
        return "https://sqs." + region + "." + urlSuffix() + "/" + account;
    }
}
