package dev.polyqueue.command;

import dev.polyqueue.provisioning.Difference;
import dev.polyqueue.provisioning.Plan;
import dev.polyqueue.provisioning.Step;
import dev.polyqueue.provisioning.Step.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes a plan for people. */
final class PlanText {

    private static final String INDENT = "    ";

    private PlanText() {}

    static List<String> lines(Plan plan) {
        List<String> lines = new ArrayList<>();
        plan.errors().forEach(error -> lines.add("! " + error));
        plan.files().stream()
                .filter(file -> !file.known())
                .forEach(file -> lines.add((file.name() == null ? file.path() : "The name " + file.name())
                        + " is new to this server, so nothing is removed for it."));
        for (Step step : plan.steps()) {
            lines.add(heading(step.action())
                    + step.object()
                    + (step.location() == null ? "" : " (" + step.location() + ")"));
            details(step).forEach(detail -> lines.add(INDENT + detail));
        }
        plan.warnings().forEach(warning -> lines.add("Warning: " + warning));
        lines.add(summary(plan));
        return lines;
    }

    private static String heading(Action action) {
        return switch (action) {
            case CREATE -> "+ create ";
            case CHANGE -> "~ change ";
            case REMOVE -> "- remove ";
            case KEEP -> "= keep ";
            case LEAVE -> "= leave ";
            case IMPOSSIBLE -> "! impossible: ";
        };
    }

    private static Stream<String> details(Step step) {
        Stream<String> what = switch (step.action()) {
            case CREATE, CHANGE, REMOVE ->
                Stream.concat(step.differences().stream().map(Difference::asChange), Stream.ofNullable(step.reason()));
            case KEEP, LEAVE, IMPOSSIBLE -> Stream.of(step.explanation());
        };
        return Stream.concat(what, Stream.ofNullable(step.loss()).map("CAN LOSE MESSAGES: "::concat));
    }

    private static String summary(Plan plan) {
        if (!plan.possible()) {
            return "This plan cannot be applied. See the lines that begin with \"!\".";
        }
        if (!plan.changesServer()) {
            return "No changes.";
        }
        long losses = plan.steps().stream().filter(step -> step.loss() != null).count();
        return "Plan: %d to create, %d to change, %d to remove.%s"
                .formatted(
                        plan.count(Action.CREATE),
                        plan.count(Action.CHANGE),
                        plan.count(Action.REMOVE),
                        losses == 0 ? "" : " " + losses + " of these can lose messages.");
    }

    /** The outcome of a plan that has been applied. */
    static String applied(Plan done) {
        return "Applied: %d created, %d changed, %d removed."
                .formatted(done.count(Action.CREATE), done.count(Action.CHANGE), done.count(Action.REMOVE));
    }
}
