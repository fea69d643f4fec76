package dev.polyqueue.command;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The commands {@code pause} and {@code resume}. */
abstract class PauseCommand extends ServerCommand {

    @Parameters(paramLabel = QueueOptions.LABEL, description = QueueOptions.DESCRIPTION)
    String name = "";

    @Mixin
    QueueOptions queue = new QueueOptions();

    @Mixin
    ZoneOption zone = new ZoneOption();

    PauseCommand(Terminal terminal) {
        super(terminal);
    }

    /** Such as "until resumed", or "billing until 2027-01-05 09:00:00 UTC" for a group. */
    static String describe(JsonNode pauses, ZoneOption zone) {
        return pauses.valueStream()
                .map(pause -> (pause.has("groupName") ? pause.path("groupName").asString() + " " : "") + "until "
                        + (pause.has("until")
                                ? zone.text(Instant.parse(pause.path("until").asString()))
                                : "resumed"))
                .collect(Collectors.joining(", "));
    }

    /** @param done a verb for the report */
    final void change(ConsoleApi console, Target target, String method, @Nullable JsonNode body, String done) {
        JsonNode answer = terminal.interruption()
                .during(
                        "The command queues shows whether the queue is paused.",
                        () -> console.change(method, target.path("/pause", Map.of()), body),
                        _ -> done + " " + target + ".");
        if (server.json) {
            server.printJson(answer);
        } else {
            JsonNode pauses = answer.path("pauses");
            terminal.print(done + " " + target + "."
                    + (pauses.isEmpty() ? "" : " Pauses in force: " + describe(pauses, zone) + "."));
        }
    }

    @Command(name = "pause", description = "Stop a queue's deliveries. Sends succeed, and messages still expire.")
    static final class Pause extends PauseCommand {

        @Option(
                names = {"--for", "--until"},
                paramLabel = TimeArgument.LABEL,
                converter = TimeArgument.Converter.class,
                description = "When the pause ends, such as 1h or 2027-01-05T09:00. Default: when you resume")
        @Nullable
        TimeArgument end;

        @Mixin
        ConfirmOptions confirmation = new ConfirmOptions();

        Pause(Terminal terminal) {
            super(terminal);
        }

        @Override
        void run(ConsoleApi console) {
            Target target = queue.findToChange(console, name);
            ObjectNode body = JsonNodeFactory.instance.objectNode();
            if (end instanceof TimeArgument.Span(Duration length)) {
                body.put("duration", length.toSeconds() + "s");
            } else if (end != null) {
                body.put("until", end.resolve(target.now(), zone.get(), 1).toString());
            }
            JsonNode preview = console.preview(target, "pause", body);
            // A script that stops deliveries during an incident must not fail for lack of an answer
            if (confirmation.confirm(
                    this,
                    preview,
                    terminal.person() != null && !preview.path("warnings").isEmpty())) {
                change(console, target, "PUT", body, "Paused");
            }
        }
    }

    @Command(name = "resume", description = "End the pause of a queue or consumer group.")
    static final class Resume extends PauseCommand {

        Resume(Terminal terminal) {
            super(terminal);
        }

        @Override
        void run(ConsoleApi console) {
            change(console, queue.findToChange(console, name), "DELETE", null, "Resumed");
        }
    }
}
