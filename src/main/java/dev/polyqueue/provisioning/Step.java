package dev.polyqueue.provisioning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.provisioning.ApiSection.Declared;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Something that applying the files does, or leaves undone.
 *
 * @param object what it concerns, such as {@code SQS queue orders}
 * @param location where that is declared; absent if it no longer is
 * @param differences the values that change, or that stay although the file has others
 * @param reason why it is replaced, or why it is not done and what to do about that
 * @param loss how it can lose messages. Only a plan tells
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Step(
        Action action,
        String object,
        @Nullable String location,
        List<Difference> differences,
        @Nullable String reason,
        @Nullable String loss) {

    /** What happens to the object. */
    public enum Action {
        @JsonProperty("create")
        CREATE,
        @JsonProperty("change")
        CHANGE,
        @JsonProperty("remove")
        REMOVE,
        /** It keeps a value that was set by hand. */
        @JsonProperty("keep")
        KEEP,
        /** It stays although the files no longer declare it, or it is a file that is not applied in full. */
        @JsonProperty("leave")
        LEAVE,
        /** It cannot become what is declared. */
        @JsonProperty("impossible")
        IMPOSSIBLE
    }

    static Step of(Action action, Declared declared, List<Difference> differences) {
        return new Step(action, declared.title(), declared.location().toString(), differences, null, null);
    }

    static Step leave(String object, String reason) {
        return new Step(Action.LEAVE, object, null, List.of(), reason, null);
    }

    /**
     * @param remedy what the user can do to it
     * @param isNamed whether the file has a name by now
     */
    static Step leftByUnnamed(String object, String file, String remedy, boolean isNamed) {
        Step step = leave(
                object,
                "Left " + object + ", which a file without a name declared at the path of " + file + ". If no other"
                        + " application needs it, " + remedy + " by hand");
        return isNamed ? step : step.noting("For later edits to do that, " + Edits.ADD_A_NAME);
    }

    /** Adds a sentence to the {@link #explanation}. */
    Step noting(String note) {
        return new Step(action, object, location, differences, explanation() + ". " + note, loss);
    }

    Step losing(@Nullable String how) {
        return new Step(action, object, location, differences, reason, how);
    }

    /** Whether it changes the server. */
    public boolean changesServer() {
        return action == Action.CREATE || action == Action.CHANGE || action == Action.REMOVE;
    }

    /** What has happened, for the log. */
    public String sentence() {
        String where = location == null ? "" : " (" + location + ")";
        return switch (action) {
            case CREATE -> "Created " + object + where;
            case CHANGE -> "Changed " + object + ": " + join(Difference::asChange) + where;
            case REMOVE ->
                "Removed " + object + (reason == null ? ", which is no longer declared" : ", because " + reason);
            case KEEP, IMPOSSIBLE -> object + " differs from its declaration: " + explanation() + where;
            case LEAVE -> explanation();
        };
    }

    /** Why it is not done. */
    public String explanation() {
        return reason != null
                ? reason
                : join(Difference::asState) + ". The server keeps a value until it changes in the file";
    }

    private String join(Function<Difference, String> text) {
        return differences.stream().map(text).collect(Collectors.joining(", "));
    }
}
