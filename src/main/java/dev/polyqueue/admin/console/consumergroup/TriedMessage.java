package dev.polyqueue.admin.console.consumergroup;

record TriedMessage(String id, String body, boolean selected) {}
