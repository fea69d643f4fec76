package dev.polyqueue.command;

import dev.polyqueue.engine.concurrent.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Follows and controls one task on the server. */
record TaskClient(ConsoleApi console, Target target, String id, ServerOptions server, Terminal terminal) {

    /** Longer than a failover, after which another server continues a task. */
    private static final Duration MAX_STALL = Duration.ofMinutes(3);

    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long MAX_PAUSE_MILLIS = 500;

    TaskState show() {
        return new TaskState(console.get(path("")).body());
    }

    TaskState start() {
        String unknown = "The task may have started. " + howToControl();
        try {
            return terminal.interruption()
                    .during(unknown, () -> new TaskState(console.change("POST", path("/start"), null)), _ -> goesOn());
        } catch (ConsoleApi.OutcomeUnknownException lost) {
            throw new CommandException(lost.getMessage() + " " + howToControl(), lost);
        }
    }

    void stop() {
        console.change("DELETE", path(""), null);
    }

    /** Waits while the task selects or changes messages, for as long as it makes progress. */
    TaskState await(TaskState first) {
        TaskState task = first;
        try (ProgressLine progress = new ProgressLine(terminal)) {
            for (long pause = FIRST_PAUSE_MILLIS; task.isWorking(); pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
                if (task.sinceProgress().compareTo(MAX_STALL) > 0) {
                    throw new CommandException("The task has made no progress for " + Words.age(task.sinceProgress()));
                }
                progress.show(
                        task.is("selecting")
                                ? "Counting: " + task.count("selected")
                                : task.done() + ", " + task.remaining() + " to go");
                Deadline.after(Duration.ofMillis(pause)).await();
                task = show();
            }
        }
        return task;
    }

    /**
     * Waits for the end of a task that was started, and reports it.
     *
     * @throws CommandException unless it has changed all its messages
     */
    void finish(TaskState started) {
        terminal.interruption().explain(goesOn());
        TaskState task;
        try {
            task = await(started);
        } catch (CommandException lost) {
            throw new CommandException(lost.getMessage() + "\nThe task may still be running. " + howToControl(), lost);
        }
        terminal.interruption().explain(null);
        if (task.is("selected")) {
            throw new CommandException("The task has not been started.");
        }
        if (server.json) {
            server.printJson(task.json());
        } else {
            terminal.print(task.done() + ".");
        }
        if (!task.problems().isEmpty()) {
            throw new CommandException(String.join("\n", task.problems()));
        }
    }

    private String goesOn() {
        return "The task goes on. " + howToControl();
    }

    private String howToControl() {
        List<String> arguments = new ArrayList<>(List.of("tasks"));
        arguments.addAll(target.arguments());
        arguments.addAll(server.given());
        arguments.addAll(List.of("--stop", id));
        return "Stop it with this command, or follow it with --wait in place of --stop:\n  java -jar polyqueue.jar "
                + Words.quoted(arguments);
    }

    private String path(String rest) {
        return target.path("/tasks/" + ConsoleApi.encode(id) + rest, Map.of());
    }
}
