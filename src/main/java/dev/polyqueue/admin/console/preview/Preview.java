package dev.polyqueue.admin.console.preview;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What an action will do if nothing changes meanwhile.
 *
 * @param id only for an action on all matches. Pass it to {@code startTask}, which changes no other messages than those
 *     counted here
 * @param status {@code counting}, {@code ready} or {@code failed}. Only a preview with an {@code id} can be unready
 * @param question what to ask the user
 * @param messages how many messages the action takes. A pause holds them back, and a shorter period deletes them at
 *     once
 * @param destinations where those messages go
 * @param left the chosen messages that it leaves, by reason
 * @param notes what it means for the messages and their consumers
 * @param warnings what the user may not expect
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Preview(
        @Nullable String id,
        String status,
        String question,
        long messages,
        List<Effect> destinations,
        List<Effect> left,
        List<Effect> notes,
        List<Effect> warnings) {

    /** @param found the number of messages so far */
    public static Preview counting(String id, long found) {
        Effect progress = Effect.of("counting", found, "Found # so far.");
        return new Preview(id, "counting", "Counting…", 0, List.of(), List.of(), List.of(progress), List.of());
    }

    /** @param reason null if there is no particular one */
    public static Preview failed(String id, @Nullable String reason) {
        Effect failure = Effect.note("failure", Objects.requireNonNullElse(reason, "Try again") + ".");
        return new Preview(
                id, "failed", "Could not count the messages", 0, List.of(), List.of(), List.of(), List.of(failure));
    }

    /** Reads the preview that a task has stored. */
    public static Preview stored(String id, String json) {
        Preview read = JsonMapper.shared().readValue(json, Preview.class);
        return new Preview(
                id, read.status, read.question, read.messages, read.destinations, read.left, read.notes, read.warnings);
    }

    public String toJson() {
        return JsonMapper.shared().writeValueAsString(this);
    }

    /** Collects the parts of a ready preview. */
    static final class Builder {

        final List<Effect> destinations = new ArrayList<>();
        final List<Effect> left = new ArrayList<>();
        final List<Effect> notes = new ArrayList<>();
        final List<Effect> warnings = new ArrayList<>();

        Preview build(String question, long messages) {
            return new Preview(null, "ready", question, messages, destinations, left, notes, warnings);
        }
    }
}
