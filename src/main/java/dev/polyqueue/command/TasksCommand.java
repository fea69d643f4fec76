package dev.polyqueue.command;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(name = "tasks", description = "List a queue's latest redrives, replays and deletions, or control one.")
final class TasksCommand extends ServerCommand {

    @Parameters(paramLabel = QueueOptions.LABEL, description = QueueOptions.DESCRIPTION)
    String name = "";

    @Option(names = "--wait", paramLabel = "<id>", description = "Follow this task to its end")
    @Nullable
    String awaited;

    @Option(names = "--stop", paramLabel = "<id>", description = "Stop this task. What it has done stays done")
    @Nullable
    String stopped;

    @Option(names = "--resume", paramLabel = "<id>", description = "Finish this stopped replay, without repeating any")
    @Nullable
    String resumed;

    @Mixin
    QueueOptions queue = new QueueOptions();

    @Mixin
    ZoneOption zone = new ZoneOption();

    TasksCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        if (Stream.of(awaited, stopped, resumed).filter(Objects::nonNull).count() > 1) {
            throw new CommandException("Give only one of --wait, --stop and --resume");
        }
        if (awaited != null) {
            TaskClient task = new TaskClient(console, queue.find(console, name), awaited, server, terminal);
            task.finish(task.show());
        } else if (resumed != null) {
            TaskClient task = new TaskClient(console, queue.findToChange(console, name), resumed, server, terminal);
            task.finish(task.start());
        } else if (stopped != null) {
            stop(new TaskClient(console, queue.findToChange(console, name), stopped, server, terminal));
        } else {
            String path = queue.find(console, name).path("", Map.of());
            List<JsonNode> tasks =
                    console.get(path).body().path("tasks").valueStream().toList();
            print(tasks, () -> table(tasks), "There are no recent tasks.");
        }
    }

    private void stop(TaskClient client) {
        client.stop();
        TaskState task = client.show();
        if (server.json) {
            server.printJson(task.json());
        } else {
            terminal.print((task.is("cancelled") ? "Stopped. " : "The task had ended already. ") + task.done() + " of "
                    + task.count("selected") + ".");
        }
    }

    private Table table(List<JsonNode> tasks) {
        Table table = new Table(
                "ID",
                "ACTION",
                "STATUS",
                "SELECTED",
                "DONE",
                "SKIPPED",
                "UPDATED (" + zone.name() + ")",
                "USER",
                "CONDITIONS");
        for (JsonNode json : tasks) {
            TaskState task = new TaskState(json);
            table.add(
                    task.id(),
                    task.action(),
                    task.status(),
                    task.count("selected"),
                    task.count("done"),
                    task.skipped(),
                    zone.cell(task.progressed()),
                    json.path("user").asString(""),
                    json.path("conditions").asString(""));
        }
        return table;
    }
}
