package dev.polyqueue.api.mns.message;

/** The outcome of one message of a batch. */
sealed interface BatchSendResult permits SendMessageResponse, RefusedMessage {}
