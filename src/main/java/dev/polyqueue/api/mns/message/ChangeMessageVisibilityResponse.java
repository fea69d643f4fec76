package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.xml.XmlRoot;

/**
 * The new state of a hidden message.
 *
 * @param receiptHandle the handle to use from now on
 * @param nextVisibleTime in milliseconds since 1970
 */
@XmlRoot("ChangeVisibility")
public record ChangeMessageVisibilityResponse(String receiptHandle, long nextVisibleTime) {}
