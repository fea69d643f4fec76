package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.LoggedEvent.LoggedMessage;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Removes all events of some messages from the {@link History}, because even an error's text can quote them. */
@Component
@ConditionalOnTestTools
public final class HistoryEraser {

    /**
     * The messages to remove, with the copies that dead-lettering and redrives have made of them.
     *
     * @param accounts null for all
     * @param content selects further messages by what the history knows of them
     */
    public record Wanted(@Nullable Set<String> accounts, Set<Long> ids, BiPredicate<EventSource, Message> content) {}

    /** Identifies a FIFO message in an event that lacks its ID. */
    private record FifoName(String messageGroup, long sequence) {}

    private record Copy(long id, long origin) {}

    private final History history;

    HistoryEraser(History history) {
        this.history = history;
    }

    /** How many messages {@link #erase} would remove. */
    public long count(Wanted wanted) {
        return history.accountsAmong(wanted.accounts).stream()
                .mapToLong(account -> new Matches(account, wanted).count())
                .sum();
    }

    /** Returns the number of messages. Two calls at once would each miss the chunks that the other replaces. */
    public synchronized long erase(Wanted wanted) {
        long erased = 0;
        for (String account : history.accountsAmong(wanted.accounts)) {
            Matches matches = new Matches(account, wanted);
            if (matches.count() > 0) {
                history.chunksOf(account).forEach(chunk -> history.remove(account, chunk, matches::includes));
                erased += matches.count();
            }
        }
        return erased;
    }

    /** The wanted messages in one account's events. */
    private final class Matches {

        private final Set<Long> ids = new HashSet<>();
        private final Set<FifoName> fifoNames = new HashSet<>();

        /** The numbers of events about duplicates, which have another message's ID. */
        private final Set<Long> duplicates = new HashSet<>();

        Matches(String account, Wanted wanted) {
            List<Copy> copies = new ArrayList<>();
            history.chunksOf(account)
                    .forEach(chunk -> chunk.read(0, (event, number) -> {
                        LoggedMessage message = event.message();
                        if (wanted.ids.contains(message.id())) {
                            ids.add(message.id());
                        } else if (hasContent(event, wanted)) {
                            boolean isDuplicate = event.type() == EventType.DEDUPLICATED;
                            (isDuplicate ? duplicates : ids).add(isDuplicate ? number : message.id());
                        }
                        if (message.origin() != 0) {
                            copies.add(new Copy(message.id(), message.origin()));
                        }
                    }));
            // Copies are made one after the other, so one pass in each direction follows a whole chain
            copies.reversed().forEach(this::link);
            copies.forEach(this::link);
        }

        private void link(Copy copy) {
            if (ids.contains(copy.id) || ids.contains(copy.origin)) {
                ids.add(copy.id);
                ids.add(copy.origin);
            }
        }

        long count() {
            return ids.size() + duplicates.size();
        }

        /** Must get the events in their order. */
        boolean includes(LoggedEvent event, long number) {
            LoggedMessage message = event.message();
            FifoName name = new FifoName(message.messageGroup(), message.sequence());
            if (ids.contains(message.id())) {
                if (message.sequence() != 0) {
                    fifoNames.add(name);
                }
                return true;
            }
            return duplicates.contains(number) || (message.id() == 0 && fifoNames.contains(name));
        }
    }

    private static boolean hasContent(LoggedEvent event, Wanted wanted) {
        LoggedMessage logged = event.message();
        byte[] body = logged.body();
        return body != null
                && wanted.content.test(
                        event.source(),
                        new Message(
                                logged.id(),
                                body,
                                logged.attributes(),
                                event.time(),
                                0,
                                null,
                                logged.messageGroup().isEmpty() ? null : logged.messageGroup(),
                                logged.sequence(),
                                null,
                                Attempts.NONE));
    }
}
