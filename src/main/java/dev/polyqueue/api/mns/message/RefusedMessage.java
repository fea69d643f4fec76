package dev.polyqueue.api.mns.message;

/**
 * A message of a batch that was not sent.
 *
 * @param errorCode {@code InvalidArgument} or {@code MalformedXML}
 */
public record RefusedMessage(String errorCode, String errorMessage) implements BatchSendResult {}
