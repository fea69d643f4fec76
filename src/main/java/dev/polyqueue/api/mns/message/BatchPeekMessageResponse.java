package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.xml.XmlRoot;
import java.util.List;

/** One to 16 messages that can be received. */
@XmlRoot("Messages")
record BatchPeekMessageResponse(List<PeekedMessage> message) {}
