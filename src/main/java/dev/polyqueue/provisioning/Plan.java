package dev.polyqueue.provisioning;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.platform.yaml.Problems;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What applying some files does.
 *
 * @param id identifies the files and their changes. Applying takes it, and is refused if the plan is no longer the same
 * @param steps in the order in which they are applied
 * @param unchanged how many declared objects stay as they are
 * @param errors mistakes in the files, and their conflicts with the server. If there are any, there are no steps
 * @param warnings what may be a mistake
 */
public record Plan(
        String id,
        List<PlannedFile> files,
        List<Step> steps,
        int unchanged,
        List<String> errors,
        List<String> warnings) {

    public Plan {
        files = List.copyOf(files);
        steps = List.copyOf(steps);
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
    }

    /**
     * A file or {@code cdk.out} directory.
     *
     * @param path as in the request
     * @param name absent if it has none
     * @param known whether the server has a record of it. A new file removes nothing
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PlannedFile(String path, @Nullable String name, boolean known) {}

    static Plan refused(Problems errors) {
        return new Plan("", List.of(), List.of(), 0, errors.lines(), List.of());
    }

    public long count(Step.Action action) {
        return steps.stream().filter(step -> step.action() == action).count();
    }

    /** Whether it can be applied. */
    public boolean possible() {
        return errors.isEmpty() && count(Step.Action.IMPOSSIBLE) == 0;
    }

    public boolean changesServer() {
        return steps.stream().anyMatch(Step::changesServer);
    }

    Plan withWarning(String warning) {
        return new Plan(
                id,
                files,
                steps,
                unchanged,
                errors,
                Stream.concat(warnings.stream(), Stream.of(warning)).toList());
    }
}
