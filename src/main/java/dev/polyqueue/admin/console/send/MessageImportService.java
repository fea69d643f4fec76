package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.send.ImportConverter.Converted;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** Sends the messages of an export file to a queue. Invalid lines are reported and skipped. */
@Service
@ConditionalOnConsole
class MessageImportService {

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_REFUSALS = 1_000;

    /** All lines are parsed before the first is sent, and a short line takes many times its size in memory. */
    private static final int MAX_LINES = 50_000;

    private record Line(int number, Converted converted) {}

    private final MessageSender sender;
    private final ApiRegistry apis;
    private final JsonMapper json;

    MessageImportService(MessageSender sender, ApiRegistry apis, JsonMapper json) {
        this.sender = sender;
        this.apis = apis;
        this.json = json;
    }

    /** @param file one JSON message per line */
    Imported importFile(Queue queue, ImportOptions options, byte[] file) {
        String[] lines = text(file).split("\r?\n", MAX_LINES + 1);
        if (lines.length > MAX_LINES && !lines[MAX_LINES].isBlank()) {
            throw new InvalidRequestException(
                    "A request can contain at most " + MAX_LINES + " lines. Send the file in parts");
        }
        if (Stream.of(lines).allMatch(String::isBlank)) {
            throw new InvalidRequestException("The file contains no messages");
        }
        Import running = new Import(queue, options);
        return running.send(running.validLines(lines));
    }

    private static String text(byte[] file) {
        try {
            return TextFile.decode(file);
        } catch (NotUnicodeException unreadable) {
            throw new InvalidRequestException(String.valueOf(unreadable.getMessage()));
        }
    }

    /** Collects the outcome of one import. */
    private final class Import {

        private final Queue queue;
        private final ImportOptions options;
        private final Set<Field> leftOut = EnumSet.noneOf(Field.class);
        private final Map<ImportDifference, Integer> differences = new EnumMap<>(ImportDifference.class);
        private final List<Refusal> refused = new ArrayList<>();
        private int sent;

        Import(Queue queue, ImportOptions options) {
            this.queue = queue;
            this.options = options;
        }

        List<Line> validLines(String[] lines) {
            ImportConverter converter = new ImportConverter(queue, options, apis, sender, json);
            List<Line> valid = new ArrayList<>();
            for (int i = 0; i < lines.length; i++) {
                if (!lines[i].isBlank()) {
                    try {
                        valid.add(new Line(i + 1, converter.convert(lines[i])));
                    } catch (InvalidRequestException invalid) {
                        refused.add(new Refusal(i + 1, String.valueOf(invalid.getMessage())));
                    }
                }
            }
            return valid;
        }

        /** Sends the lines in batches, until one fails. After a stored batch, that is no error. */
        Imported send(List<Line> lines) {
            for (int begin = 0; begin < lines.size(); begin += MAX_PER_STEP) {
                List<Line> batch = lines.subList(begin, Math.min(lines.size(), begin + MAX_PER_STEP));
                try {
                    sendBatch(batch);
                } catch (EngineException | InvalidRequestException failure) {
                    if (begin == 0) {
                        throw failure;
                    }
                    return stopped(batch, failure);
                }
            }
            return result(null, null, null);
        }

        private Imported stopped(List<Line> batch, RuntimeException failure) {
            int first = batch.getFirst().number();
            refused.removeIf(refusal -> refusal.line() >= first); // the client sends these lines again
            return failure instanceof StoreUnavailableException
                    ? result(first, Outage.explain(failure), batch.getLast().number())
                    : result(first, StringUtils.capitalize(String.valueOf(failure.getMessage())), null);
        }

        private void sendBatch(List<Line> batch) {
            List<SendResult> results = sender.send(
                    queue.key(),
                    options.group(),
                    batch.stream().map(line -> line.converted.message()).toList());
            for (int i = 0; i < results.size(); i++) {
                String problem = results.get(i).problem();
                if (problem == null) {
                    sent++;
                    Converted converted = batch.get(i).converted();
                    leftOut.addAll(converted.leftOut());
                    converted.differences().forEach(difference -> differences.merge(difference, 1, Integer::sum));
                } else {
                    refused.add(new Refusal(batch.get(i).number(), problem));
                }
            }
        }

        private Imported result(
                @Nullable Integer stoppedAt, @Nullable String stoppedBecause, @Nullable Integer unknownThrough) {
            List<Refusal> first = refused.stream()
                    .sorted(Comparator.comparingInt(Refusal::line))
                    .limit(MAX_REFUSALS)
                    .toList();
            return new Imported(
                    sent,
                    refused.size(),
                    first,
                    leftOut,
                    differences.entrySet().stream()
                            .map(each -> new Imported.DifferenceCount(each.getKey(), each.getValue()))
                            .toList(),
                    stoppedAt,
                    stoppedBecause,
                    unknownThrough);
        }
    }
}
