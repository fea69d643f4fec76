package dev.polyqueue.api.oci.message;

import java.util.List;

/** The body of ListChannels. */
record ChannelCollection(List<String> items) {}
