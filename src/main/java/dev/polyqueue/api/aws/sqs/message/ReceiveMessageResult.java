package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.protocol.QueryName;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

record ReceiveMessageResult(
        @QueryName(value = "Message", json = "messages") List<ReceivedMessage> messages) {

    /**
     * Converts each message only when the response is written. Hashing up to 10 MiB would otherwise hold up the thread
     * that completed the receive, which serves other queues too.
     */
    static <T> ReceiveMessageResult of(List<T> found, Function<T, ReceivedMessage> convert) {
        return new ReceiveMessageResult(new AbstractList<>() {
            @Override
            public ReceivedMessage get(int index) {
                return convert.apply(found.get(index));
            }

            @Override
            public int size() {
                return found.size();
            }
        });
    }
}
