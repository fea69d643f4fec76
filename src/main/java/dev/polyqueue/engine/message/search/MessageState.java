package dev.polyqueue.engine.message.search;

public enum MessageState {
    ANY,
    VISIBLE,
    IN_FLIGHT,
    DELAYED
}
