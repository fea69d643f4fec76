package dev.polyqueue.api.mns.message;

/** The outcome of one message of a batch. */
public sealed interface BatchSendResult permits SendMessageResponse, RefusedMessage {}
