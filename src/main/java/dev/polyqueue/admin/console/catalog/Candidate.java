package dev.polyqueue.admin.console.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queue, or one of its groups, that a name can mean.
 *
 * @param name the queue's name
 * @param key identifies the queue in its account
 * @param uniqueName the name or, if that is ambiguous even within its API, account and region, the key
 * @param defaultAccount whether the account is its API's default account
 * @param group the group's key; absent if the whole queue is meant
 * @param groupName that group's name on the screens
 * @param groups that group, or else all of the queue's. Empty in an API without consumer groups
 * @param now the time on the account's clock
 * @param deadLetters where to look for its dead letters, in the same API, account and region
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Candidate(
        String name,
        String key,
        String uniqueName,
        String api,
        String account,
        String region,
        boolean defaultAccount,
        @Nullable String group,
        @Nullable String groupName,
        List<CandidateGroup> groups,
        Instant now,
        List<DeadLetterPlace> deadLetters) {

    /**
     * A consumer group or dead-letter group.
     *
     * @param group its key
     * @param groupName its name on the screens
     * @param deadLettersOf the name of its consumer group; absent unless it is a dead-letter group
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record CandidateGroup(
            String group, String groupName, @Nullable String deadLettersOf) {}

    /**
     * A dead-letter queue.
     *
     * @param name its name on the screens
     * @param key the key of the queue that it is, or that it belongs to
     * @param group its key in that queue; absent unless it is a dead-letter group
     * @param source the source of the dead letters that are meant; absent if all are
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record DeadLetterPlace(
            String name,
            String key,
            @Nullable String group,
            @Nullable String source) {}
}
