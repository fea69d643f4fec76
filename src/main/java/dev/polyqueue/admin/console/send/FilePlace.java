package dev.polyqueue.admin.console.send;

import dev.polyqueue.platform.http.InvalidRequestException;
import org.apache.commons.lang3.StringUtils;

/**
 * Where a message is in a file. Neither number is enough: a line can hold a whole array.
 *
 * @param line the line in which it begins, from 1
 * @param number which of the file's messages it is, from 1
 */
record FilePlace(long line, long number) {

    /** A reason can quote a whole body. */
    private static final int MAX_REASON_LENGTH = 300;

    private static final String FORMAT = """
            A file must have JSON messages such as {"body": "Hello"}, one after another or in an array, or the output \
            of aws sqs receive-message.
            To make each line of a file a message's body, run: jq -R '{body: .}' FILE""";

    static String shorten(String reason) {
        return StringUtils.abbreviateMiddle(reason, "...", MAX_REASON_LENGTH);
    }

    /** The one refusal for a file in another format. */
    InvalidRequestException notAMessage(String reason) {
        return new InvalidRequestException(this + ": " + shorten(reason) + "\n" + FORMAT);
    }

    @Override
    public String toString() {
        return "Line " + line + (line == number ? "" : " (message " + number + ")");
    }
}
