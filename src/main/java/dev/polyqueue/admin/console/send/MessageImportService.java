package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.InputErrors;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/** Sends the messages of an export file to a queue. Invalid lines are reported and skipped. */
@Service
@ConditionalOnConsole
class MessageImportService {

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_REFUSALS = 1_000;

    /** All lines are parsed before the first is sent, and a short line takes many times its size in memory. */
    private static final int MAX_LINES = 50_000;

    private record Line(int number, OutgoingMessage message) {}

    private final MessageSender sender;
    private final ApiRegistry apis;
    private final JsonMapper json;

    MessageImportService(MessageSender sender, ApiRegistry apis, JsonMapper json) {
        this.sender = sender;
        this.apis = apis;
        this.json = json;
    }

    /**
     * @param group see {@link MessageSender#send}
     * @param file one JSON message per line
     */
    Imported importFile(Queue queue, @Nullable String group, byte[] file) {
        String[] lines = text(file).split("\r?\n", MAX_LINES + 1);
        if (lines.length > MAX_LINES && !lines[MAX_LINES].isBlank()) {
            throw new InvalidRequestException(
                    "A request can contain at most " + MAX_LINES + " lines. Send the file in parts");
        }
        if (Stream.of(lines).allMatch(String::isBlank)) {
            throw new InvalidRequestException("The file contains no messages");
        }
        Import running = new Import(queue, group);
        return running.send(running.validLines(lines));
    }

    private static String text(byte[] file) {
        try {
            return TextFile.decode(file);
        } catch (NotUnicodeException unreadable) {
            throw new InvalidRequestException(String.valueOf(unreadable.getMessage()));
        }
    }

    private OutgoingMessage parse(String line) {
        try (JsonParser parser = JsonBody.open(line)) {
            OutgoingMessage message = json.readValue(parser, OutgoingMessage.class);
            if (message == null) {
                throw new InvalidRequestException("The line must be a JSON object");
            }
            return message;
        } catch (JacksonException invalid) {
            throw new InvalidRequestException(InputErrors.ofJson("line", invalid));
        }
    }

    /** Collects the outcome of one import. */
    private final class Import {

        private final Queue queue;
        private final @Nullable String group;
        private final Set<Field> leftOut = EnumSet.noneOf(Field.class);
        private final List<Refusal> refused = new ArrayList<>();
        private int sent;

        Import(Queue queue, @Nullable String group) {
            this.queue = queue;
            this.group = group;
        }

        List<Line> validLines(String[] lines) {
            Set<Field> supported = apis.of(queue).messageFields(queue);
            List<Line> valid = new ArrayList<>();
            for (int i = 0; i < lines.length; i++) {
                if (!lines[i].isBlank()) {
                    try {
                        OutgoingMessage original = parse(lines[i]);
                        original.fields().stream()
                                .filter(field -> !supported.contains(field))
                                .forEach(leftOut::add);
                        OutgoingMessage message = original.only(supported);
                        sender.check(queue, message);
                        valid.add(new Line(i + 1, message));
                    } catch (InvalidRequestException invalid) {
                        refused.add(new Refusal(i + 1, String.valueOf(invalid.getMessage())));
                    }
                }
            }
            return valid;
        }

        /** Sends the lines in batches, and stops at the first batch that the database fails to store. */
        Imported send(List<Line> lines) {
            for (int begin = 0; begin < lines.size(); begin += MAX_PER_STEP) {
                List<Line> batch = lines.subList(begin, Math.min(lines.size(), begin + MAX_PER_STEP));
                try {
                    sendBatch(batch);
                } catch (CompletionException outage) {
                    if (EngineException.causeOf(outage) instanceof EngineException) {
                        return result(batch.get(0).number());
                    }
                    throw outage;
                }
            }
            return result(null);
        }

        private void sendBatch(List<Line> batch) {
            List<SendResult> results = sender.send(
                    queue.key(), group, batch.stream().map(Line::message).toList());
            for (int i = 0; i < results.size(); i++) {
                String problem = results.get(i).problem();
                if (problem == null) {
                    sent++;
                } else {
                    refused.add(new Refusal(batch.get(i).number(), problem));
                }
            }
        }

        private Imported result(@Nullable Integer stoppedAt) {
            List<Refusal> first = refused.stream()
                    .sorted(Comparator.comparingInt(Refusal::line))
                    .limit(MAX_REFUSALS)
                    .toList();
            return new Imported(sent, refused.size(), first, leftOut, stoppedAt);
        }
    }
}
