package dev.polyqueue.admin.console.send;

/**
 * The messages of a file that were refused for one reason.
 *
 * @param line the line in which the first of them begins, starting at 1
 * @param place that line in words, with the message's number if it differs
 * @param message the reason
 * @param messages how many they are
 */
record Refusal(long line, String place, String message, int messages) {

    Refusal plusOne() {
        return new Refusal(line, place, message, messages + 1);
    }
}
