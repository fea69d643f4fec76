package dev.polyqueue.admin.console.send;

import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/**
 * The parameters of an import, and of its check.
 *
 * @param group the only consumer group that gets the messages, whatever its filter. A dead-letter group stands for its
 *     consumer group. By default, every group whose filter matches
 * @param messageGroup the message group or channel for messages that have none. If a FIFO queue needs it, the error's
 *     code is {@code MessageGroupNeeded}
 * @param convertBodies whether to Base64-encode the bodies that come into MNS, and to decode those that leave it. The
 *     MNS SDKs for Java, Python and PHP expect that, and those for Node and Go do not. If such bodies need it, the
 *     error's code is {@code ConvertBodiesNeeded}
 * @param firstMessage the number of the first message to send, to continue an import. Default: 1
 * @param from where the body begins in the file: {@code start}, or a part's {@code next}. Only one part is then read
 * @param more whether the file goes on after the body, which may then end anywhere
 * @param repeats the indexes of the part's messages to leave out, separated by commas
 */
@ParameterObject
record ImportOptions(
        @Nullable String group,
        @Nullable String messageGroup,
        @Nullable Boolean convertBodies,
        @Nullable Long firstMessage,
        @Nullable String from,
        @Nullable Boolean more,
        @Nullable Set<Integer> repeats) {

    boolean hasMore() {
        return Boolean.TRUE.equals(more);
    }

    boolean startsAfter(FilePlace place) {
        return place.number() < Objects.requireNonNullElse(firstMessage, 1L);
    }

    boolean namesAsRepeat(int index) {
        return repeats != null && repeats.contains(index);
    }
}
