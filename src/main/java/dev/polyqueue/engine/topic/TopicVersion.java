package dev.polyqueue.engine.topic;

/** The version of a topic, which tells whether a copy is current without reading any definition. */
record TopicVersion(long id, long version) {}
