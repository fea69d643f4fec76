package dev.polyqueue.command;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;

import dev.polyqueue.admin.console.send.SpillingLongSet;
import dev.polyqueue.command.CheckedParts.Part;
import dev.polyqueue.command.ServerClient.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(name = "import", description = "Check all messages of a file, and then send them to a queue of any API.")
final class ImportCommand extends ServerCommand {

    private static final String NOTHING = "Nothing was imported.";
    private static final int FIRST_BYTES = 64 << 10;
    private static final int MAX_IDENTITIES_ON_HEAP = 10_000;

    @Parameters(index = "0", paramLabel = QueueOptions.LABEL, description = QueueOptions.DESCRIPTION)
    String name = "";

    @Parameters(
            index = "1",
            paramLabel = "<file>",
            description =
                    "An export, other JSON messages, or the output of aws sqs receive-message. - is standard input")
    Path path = Path.of("");

    @Option(
            names = "--message-group",
            paramLabel = "<id>",
            description = "The group or channel for messages without one")
    @Nullable
    String messageGroup;

    @ArgGroup
    @Nullable
    Bodies bodies;

    @Option(names = "--from-message", paramLabel = "<number>", description = "Continue an import at this message")
    long firstMessage = 1;

    @Mixin
    ConfirmOptions confirmation = new ConfirmOptions();

    @Mixin
    QueueOptions queue = new QueueOptions();

    private final ImportResult checked = new ImportResult();
    private final ImportResult imported = new ImportResult();

    static final class Bodies {

        @Option(
                names = "--base64",
                description = "Encode bodies for MNS, or decode those from it, as its Java, Python and PHP SDKs do")
        boolean base64;

        @Option(names = "--raw-bodies", description = "Leave them as they are, as its Node and Go SDKs do")
        boolean raw;
    }

    ImportCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        terminal.interruption().explain("Nothing was changed.");
        Target target = queue.findToChange(console, name);
        refuseDeadLetterGroup(target);
        Path temporary = Path.of(terminal.variable("TMPDIR").orElse(System.getProperty("java.io.tmpdir")));
        try (CheckedParts parts = new CheckedParts(temporary);
                SpillingLongSet seen = new SpillingLongSet(MAX_IDENTITIES_ON_HEAP, temporary)) {
            checkAll(console, target, parts, seen);
            if (checked.refused() == 0 && confirm(target)) {
                sendAll(console, parts);
            } else if (server.json) {
                server.printJson(checked.json(checked.selected()));
            }
        } catch (IOException | UncheckedIOException failure) {
            throw new CommandException(
                    "Cannot use a temporary file in " + temporary + ": " + failure + "\nSet TMPDIR to a directory with"
                            + " room for a copy of the file.",
                    failure);
        }
        if (checked.refused() > 0) {
            throw new CommandException(checked.refusals() + "\n" + NOTHING + " The queue refuses " + checked.refused()
                    + " of " + Words.count(checked.selected(), "message") + ".");
        }
        if (imported.refused() > 0) {
            throw new CommandException(imported.refusals());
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

    private void checkAll(ConsoleApi console, Target target, CheckedParts parts, SpillingLongSet seen)
            throws IOException {
        try (ImportFile file = new ImportFile(path);
                ProgressLine progress = new ProgressLine(terminal)) {
            long read = 0;
            int length = FIRST_BYTES;
            for (String from = "start"; !from.isEmpty(); ) {
                byte[] bytes = file.peek(length);
                Map<String, String> query = query(from, bytes.length == length);
                JsonNode answer = check(console, target, query, bytes);
                JsonNode part = answer.path("part");
                String repeats = part.path("identities")
                        .propertyStream()
                        .filter(each -> !seen.add(Long.parseLong(each.getValue().asString())))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(","));
                if (!repeats.isEmpty()) {
                    query.put("repeats", repeats);
                    answer = check(console, target, query, bytes);
                }
                checked.add(answer);
                long first = Math.max(read + 1, firstMessage);
                read += part.path("messages").asInt();
                int used = part.path("bytes").asInt();
                if (first <= read && checked.refused() == 0 && !confirmation.dryRun) {
                    query.put("more", "true");
                    parts.add(new Part(target.path("/import", query), first, read, Arrays.copyOf(bytes, used)));
                }
                file.skip(used);
                from = part.path("next").asString("");
                length = part.path("nextBytes").asInt();
                progress.show("Checked " + Words.count(read, "message"));
            }
        }
    }

    private Map<String, String> query(String from, boolean hasMore) {
        Map<String, String> query = new HashMap<>(
                Map.of("from", from, "more", Boolean.toString(hasMore), "firstMessage", Long.toString(firstMessage)));
        Optional.ofNullable(messageGroup).ifPresent(group -> query.put("messageGroup", group));
        Optional.ofNullable(bodies).ifPresent(choice -> query.put("convertBodies", Boolean.toString(choice.base64)));
        return query;
    }

    private static JsonNode check(ConsoleApi console, Target target, Map<String, String> query, byte[] bytes) {
        try {
            return console.ask(target.path("/import/check", query), LineReader.MEDIA_TYPE, bytes);
        } catch (RefusedException refused) {
            String advice = refused.hasCode("MessageGroupNeeded")
                    ? " Add --message-group."
                    : refused.hasCode("ConvertBodiesNeeded") ? " Add --base64 or --raw-bodies." : "";
            String reason =
                    refused.status() == HTTP_BAD_REQUEST && !refused.detail().isEmpty()
                            ? refused.detail()
                            : refused.getMessage();
            throw new CommandException(reason + "\n" + NOTHING + advice, refused);
        }
    }

    private boolean confirm(Target target) {
        String messages = Words.count(checked.selected(), "message");
        server.say("Found " + messages + " to import into " + target + ".");
        checked.differences().forEach(server::say);
        return checked.selected() > 0 && confirmation.confirm(terminal, "Import " + messages + "?");
    }

    private void sendAll(ConsoleApi console, CheckedParts parts) throws IOException {
        try (ProgressLine progress = new ProgressLine(terminal)) {
            parts.forEach(part -> {
                terminal.interruption()
                        .during(
                                unknown(part),
                                () -> send(console, part),
                                _ -> "The import has stopped. " + summary() + ". " + rest(part.last() + 1));
                progress.show(summary());
            });
        } finally {
            if (server.json) {
                server.printJson(imported.json(checked.selected()));
            } else {
                terminal.print(summary() + ".");
            }
        }
    }

    private JsonNode send(ConsoleApi console, Part part) {
        try {
            JsonNode answer = console.change("POST", part.path(), LineReader.MEDIA_TYPE, part.bytes());
            imported.add(answer);
            return answer;
        } catch (ConsoleApi.OutcomeUnknownException lost) {
            throw new CommandException(lost.reason() + "\n" + unknown(part), lost);
        } catch (CommandException refused) {
            throw new CommandException(refused.getMessage() + "\n" + rest(part.first()), refused);
        }
    }

    private String summary() {
        return "Imported " + imported.sent() + " of " + Words.count(checked.selected(), "message");
    }

    private static String rest(long message) {
        return "To continue, add --from-message " + message;
    }

    private static String unknown(Part part) {
        return "Messages " + part.first() + " to " + part.last() + " may have been imported. Look for them with find,"
                + " and continue with --from-message " + part.first() + " or " + (part.last() + 1);
    }
}
