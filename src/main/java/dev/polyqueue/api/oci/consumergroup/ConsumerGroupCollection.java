package dev.polyqueue.api.oci.consumergroup;

import java.util.List;

/** The body of ListConsumerGroups. */
record ConsumerGroupCollection(List<ConsumerGroupSummary> items) {}
