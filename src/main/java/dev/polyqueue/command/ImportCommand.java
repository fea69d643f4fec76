package dev.polyqueue.command;

import dev.polyqueue.command.ImportFile.Part;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(name = "import", description = "Send the messages of an export to a queue of any API.")
final class ImportCommand extends ServerCommand {

    @Parameters(index = "0", paramLabel = QueueOptions.LABEL, description = QueueOptions.DESCRIPTION)
    String name = "";

    @Parameters(index = "1", paramLabel = "<file>", description = "A file with one JSON message per line")
    Path path = Path.of("");

    @Option(names = "--message-group", paramLabel = "<id>", description = "The group or channel for lines without one")
    @Nullable
    String messageGroup;

    @Option(names = "--raw-bodies", description = "Don't encode bodies in Base64 for MNS, or decode those from it")
    boolean rawBodies;

    @Option(names = "--from-line", paramLabel = "<number>", description = "Continue an import at this line")
    long firstLine = 1;

    @Mixin
    ConfirmOptions confirmation = new ConfirmOptions();

    @Mixin
    QueueOptions queue = new QueueOptions();

    ImportCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        terminal.interruption().explain("Nothing was changed.");
        Target target = queue.findToChange(console, name);
        refuseDeadLetterGroup(target);
        ImportFile file = new ImportFile(path, firstLine);
        long messages;
        try (ProgressLine progress = new ProgressLine(terminal)) {
            messages = file.count(progress);
        }
        server.say("Found " + Words.count(messages, "message") + " to import into " + target + ".");
        ImportResult result = new ImportResult(messages);
        if (messages > 0 && confirmation.confirm(terminal, "Import " + Words.count(messages, "message") + "?")) {
            sendAll(console, target, file, result);
        } else if (server.json) {
            server.printJson(result.json());
        }
    }

    /** The API would send the messages to its consumer group, and so to live consumers. */
    private static void refuseDeadLetterGroup(Target target) {
        String owner = target.groups().getFirst().field("deadLettersOf");
        if (target.found().has("group") && !owner.isEmpty()) {
            throw new CommandException("Nothing can be sent to the dead-letter queue " + target.field("groupName")
                    + ". To deliver the messages to the consumers of " + owner + ", import them into:\n  "
                    + Words.quoted(target.arguments(owner)));
        }
    }

    private void sendAll(ConsoleApi console, Target target, ImportFile file, ImportResult result) {
        Map<String, String> query = new HashMap<>(Map.of("convertBodies", Boolean.toString(!rawBodies)));
        Optional.ofNullable(messageGroup).ifPresent(group -> query.put("messageGroup", group));
        String url = target.path("/import", query);
        try (ProgressLine progress = new ProgressLine(terminal)) {
            file.forEachPart(part -> {
                terminal.interruption()
                        .during(
                                unknown(part.firstLine(), part.lastLine()),
                                () -> send(console, url, part, result, progress),
                                _ -> "The import has stopped. " + result.summary() + ". " + rest(part.lastLine() + 1));
                progress.show(result.summary());
            });
        } finally {
            if (server.json) {
                server.printJson(result.json());
            } else {
                result.lines().forEach(terminal::print);
            }
        }
        if (result.refused() > 0) {
            throw new CommandException("The server has refused " + Words.count(result.refused(), "line") + ".");
        }
    }

    private JsonNode send(ConsoleApi console, String url, Part part, ImportResult result, ProgressLine progress) {
        JsonNode answer;
        try {
            answer = console.change("POST", url, LineReader.MEDIA_TYPE, part.bytes());
        } catch (ConsoleApi.OutcomeUnknownException lost) {
            throw new CommandException(lost.reason() + "\n" + unknown(part.firstLine(), part.lastLine()), lost);
        } catch (CommandException refused) {
            throw new CommandException(refused.getMessage() + "\n" + rest(part.firstLine()), refused);
        }
        for (String refusal : result.add(answer, part.firstLine() - 1)) {
            progress.erase();
            terminal.error(refusal);
        }
        return answer;
    }

    private static String rest(long line) {
        return "To continue, add --from-line " + line;
    }

    private static String unknown(long first, long last) {
        return "Lines " + first + " to " + last + " may have been imported. Look for them with find, and continue with"
                + " --from-line " + first + " or " + (last + 1);
    }
}
