package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.engine.message.search.MessageGroupOrder;

/** The values of the parameter {@code order} in the list of message groups. */
enum MessageGroupSort {
    @JsonProperty("oldest")
    OLDEST,
    @JsonProperty("received")
    RECEIVED;

    MessageGroupOrder order() {
        return this == OLDEST ? MessageGroupOrder.OLDEST_FIRST : MessageGroupOrder.MOST_RECEIVED_FIRST;
    }
}
