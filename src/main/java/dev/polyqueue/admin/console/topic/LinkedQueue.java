package dev.polyqueue.admin.console.topic;

/** A reference to a queue, which might not exist. */
record LinkedQueue(String account, String region, String name, boolean exists) {}
