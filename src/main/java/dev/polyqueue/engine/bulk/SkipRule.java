package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.search.FoundMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides which messages one action leaves. It may remember the previous step. */
@FunctionalInterface
interface SkipRule {

    /**
     * Returns the reasons by message ID.
     *
     * @param messages at least one
     * @param now the time on the account's clock
     */
    Map<Long, SkipReason> apply(List<FoundMessage> messages, long now);

    /** How many messages the action changes besides the chosen ones. */
    default long further() {
        return 0;
    }

    /** @param reason returns null for a message that the action takes */
    static Map<Long, SkipReason> byId(
            List<FoundMessage> messages, Function<FoundMessage, @Nullable SkipReason> reason) {
        Map<Long, SkipReason> reasons = new HashMap<>();
        for (FoundMessage found : messages) {
            SkipReason why = reason.apply(found);
            if (why != null) {
                reasons.put(found.position().id(), why);
            }
        }
        return reasons;
    }
}
