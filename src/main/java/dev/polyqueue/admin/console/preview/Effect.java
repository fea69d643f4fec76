package dev.polyqueue.admin.console.preview;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.commons.lang3.time.DurationFormatUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * One statement of a preview.
 *
 * @param kind identifies it for programs, such as {@code inFlight}, {@code finished} or {@code elsewhere}
 * @param text says it in full sentences
 * @param messages how many messages it is about, if any
 * @param atLeast true if the count has stopped early, so that there may be more
 * @param place the queue, consumer group or archive that it is about, if any
 * @param time when it happens, on the account's clock
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Effect(
        String kind,
        String text,
        @Nullable Long messages,
        @Nullable Boolean atLeast,
        @Nullable Place place,
        @Nullable Instant time) {

    private static final Pattern BY_NUMBER = Pattern.compile("\\{([^|}]*)\\|([^}]*)}");

    static Effect note(String kind, String text) {
        return new Effect(kind, text, null, null, null, null);
    }

    /** @param template see {@link #phrase} */
    static Effect of(String kind, long messages, String template, Object... names) {
        return of(kind, messages, true, template, names);
    }

    /** @param isComplete false if there may be more messages */
    static Effect of(String kind, long messages, boolean isComplete, String template, Object... names) {
        String text = phrase(isComplete ? template : template.replace("#", "at least #"), messages, names);
        return new Effect(kind, StringUtils.capitalize(text), messages, isComplete ? null : true, null, null);
    }

    /** @param template has {@code #} for "2 messages", <code>{is|are}</code> for a choice by number, and {@code %s} */
    static String phrase(String template, long messages, Object... names) {
        return BY_NUMBER
                .matcher(template.replace("#", String.format(Locale.US, "%,d {message|messages}", messages)))
                .replaceAll(messages == 1 ? "$1" : "$2")
                .formatted(names);
    }

    /** Such as "1 day 12 hours". */
    static String words(Duration period) {
        return DurationFormatUtils.formatDurationWords(period.toMillis(), true, true);
    }

    /** The queue's API's word for that state. */
    static String inFlight(Queue queue) {
        return queue.key().provider() == Provider.ALIBABA ? "inactive" : "in flight";
    }

    Effect in(Place where) {
        return new Effect(kind, text, messages, atLeast, where, time);
    }

    Effect at(long epochMillis) {
        return new Effect(kind, text, messages, atLeast, place, Instant.ofEpochMilli(epochMillis));
    }
}
