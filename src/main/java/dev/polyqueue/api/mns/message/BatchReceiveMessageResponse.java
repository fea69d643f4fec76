package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.xml.XmlRoot;
import java.util.List;

/** One to 16 messages that are now hidden from other consumers. */
@XmlRoot("Messages")
record BatchReceiveMessageResponse(List<ReceivedMessage> message) {}
