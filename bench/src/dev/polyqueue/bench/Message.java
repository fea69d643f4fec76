package dev.polyqueue.bench;

/**
 * A message of 100 bytes that says which one it is.
 *
 * @param number grows in the order of sending
 * @param group the message group, if the queue is FIFO
 */
record Message(int number, int group) {

    static final int BYTES = 100;

    static Message parse(String body) {
        int first = body.indexOf('.');
        int second = body.indexOf('.', first + 1);
        return new Message(Integer.parseInt(body, 0, first, 10), Integer.parseInt(body, first + 1, second, 10));
    }

    String body() {
        String start = number + "." + group;
        return start + ".".repeat(BYTES - start.length());
    }
}
