package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.send.ImportConverter.Converted;
import dev.polyqueue.admin.console.send.ImportReader.FileEntry;
import dev.polyqueue.admin.console.send.Imported.ImportedPart;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends the messages of a file to a queue, once all of them are known to be valid.
 *
 * <p>A file can be larger than a request, and any server may get the next request. So the client cuts the file where
 * the checks tell it to, and then sends the same parts again.
 */
@Service
@ConditionalOnConsole
class MessageImportService {

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_REASONS = 5;

    /** All messages are parsed before the first is sent, and a short one takes many times its size in memory. */
    private static final int MAX_MESSAGES = 50_000;

    private static final int MIN_PART_BYTES = 64 << 10;

    /** What nginx allows by default. Only a longer message needs more. */
    private static final int USUAL_PART_BYTES = 1 << 20;

    private record Checked(FilePlace place, Converted converted) {}

    private final QueueCatalog catalog;
    private final MessageSender sender;
    private final ApiRegistry apis;
    private final JsonMapper json;

    MessageImportService(QueueCatalog catalog, MessageSender sender, ApiRegistry apis, JsonMapper json) {
        this.catalog = catalog;
        this.sender = sender;
        this.apis = apis;
        this.json = json;
    }

    /** @param bytes the file, or what follows the position {@code from} */
    Imported importFile(Queue queue, ImportOptions options, byte[] bytes) {
        return read(queue, options, bytes).send();
    }

    /** Like {@link #importFile}, but sends nothing. */
    Imported check(Queue queue, ImportOptions options, byte[] bytes) {
        return read(queue, options, bytes).preview();
    }

    private Import read(Queue queue, ImportOptions options, byte[] bytes) {
        if (options.hasMore() && options.from() == null) {
            throw new InvalidRequestException("With more, also specify from");
        }
        if (options.group() != null) {
            catalog.consumerGroup(queue, options.group()); // refuses an unknown one
        }
        Import running = new Import(queue, options);
        running.check(bytes);
        return running;
    }

    /** Collects the outcome of one request. */
    private final class Import {

        private final Queue queue;
        private final ImportOptions options;
        private final ImportConverter converter;
        private final List<Checked> valid = new ArrayList<>();
        private final Set<Long> seen = new HashSet<>();
        private final Map<String, String> identities = new LinkedHashMap<>();
        private final Set<Field> leftOut = EnumSet.noneOf(Field.class);
        private final Map<ImportDifference, Integer> differences = new EnumMap<>(ImportDifference.class);
        private final SequencedMap<String, Refusal> refusals = new LinkedHashMap<>();
        private @Nullable ImportedPart part;
        private int selected;
        private int refused;
        private int sent;

        Import(Queue queue, ImportOptions options) {
            this.queue = queue;
            this.options = options;
            this.converter = new ImportConverter(queue, options, apis, sender);
        }

        void check(byte[] bytes) {
            boolean isPart = options.from() != null;
            ImportPosition start =
                    ImportPosition.parse(Objects.requireNonNullElse(options.from(), ImportPosition.START), bytes);
            try (ImportReader reader = new ImportReader(bytes, start, options.hasMore())) {
                int count = 0;
                for (FileEntry entry = reader.next(); entry != null; entry = reader.next()) {
                    if (count == MAX_MESSAGES) {
                        throw new InvalidRequestException("A request can contain at most " + MAX_MESSAGES
                                + " messages. Use the import command or the console");
                    }
                    check(FileMessage.parse(entry, json), count++);
                    if (isPart && count == MAX_PER_STEP) {
                        break;
                    }
                }
                if (isPart) {
                    part = part(reader, count, bytes.length);
                } else if (count == 0) {
                    throw new InvalidRequestException("The file contains no messages");
                }
            }
        }

        private void check(FileMessage message, int index) {
            Long identity = message.identity();
            boolean isRepeat = (identity != null && !seen.add(identity)) || options.namesAsRepeat(index);
            if (identity != null && !isRepeat) {
                identities.put(Integer.toString(index), identity.toString());
            }
            if (options.startsAfter(message.place())) {
                return;
            }
            if (isRepeat) {
                count(ImportDifference.REPEATED);
                return;
            }
            selected++;
            converter.checkOptions(message);
            try {
                valid.add(new Checked(message.place(), converter.convert(message)));
            } catch (InvalidRequestException invalid) {
                refuse(message.place(), String.valueOf(invalid.getMessage()));
            }
        }

        private ImportedPart part(ImportReader reader, int messages, int length) {
            int read = reader.bytesRead();
            if (read == 0 && !reader.isAtEnd() && length >= ApiRequest.MAX_BODY_BYTES) {
                throw new InvalidRequestException(
                        "What follows line " + reader.position().line() + " is longer than any message");
            }
            int most = read == 0 && length >= USUAL_PART_BYTES ? ApiRequest.MAX_BODY_BYTES : USUAL_PART_BYTES;
            int nextBytes = Math.clamp(2L * (read == 0 ? length : read), MIN_PART_BYTES, most);
            return new ImportedPart(
                    read,
                    messages,
                    identities,
                    reader.isAtEnd()
                            ? null
                            : read == 0 ? options.from() : reader.position().format(),
                    nextBytes);
        }

        Imported preview() {
            valid.forEach(this::count);
            return result(null, null, null);
        }

        /** Sends the messages in batches, until one fails. After a stored batch, that is no error. */
        Imported send() {
            if (refused > 0) {
                Refusal first = refusals.firstEntry().getValue();
                throw new InvalidRequestException("The queue refuses " + refused + " of " + selected
                        + " messages, so none of them was sent. " + first.place() + ": " + first.message());
            }
            for (int begin = 0; begin < valid.size(); begin += MAX_PER_STEP) {
                List<Checked> batch = valid.subList(begin, Math.min(valid.size(), begin + MAX_PER_STEP));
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

        private Imported stopped(List<Checked> batch, RuntimeException failure) {
            FilePlace first = batch.getFirst().place();
            return failure instanceof StoreUnavailableException
                    ? result(
                            first,
                            Outage.explain(failure),
                            batch.getLast().place().line())
                    : result(first, StringUtils.capitalize(String.valueOf(failure.getMessage())), null);
        }

        private void sendBatch(List<Checked> batch) {
            List<SendResult> results = sender.send(
                    queue.key(),
                    options.group(),
                    batch.stream().map(each -> each.converted.message()).toList());
            for (int i = 0; i < results.size(); i++) {
                String problem = results.get(i).problem();
                if (problem == null) {
                    sent++;
                    count(batch.get(i));
                } else {
                    refuse(batch.get(i).place(), problem);
                }
            }
        }

        private void count(Checked message) {
            leftOut.addAll(message.converted().leftOut());
            message.converted().differences().forEach(this::count);
        }

        private void count(ImportDifference difference) {
            differences.merge(difference, 1, Integer::sum);
        }

        private void refuse(FilePlace place, String problem) {
            refused++;
            String reason = FilePlace.shorten(problem);
            if (refusals.size() < MAX_REASONS || refusals.containsKey(reason)) {
                refusals.merge(
                        reason, new Refusal(place.line(), place.toString(), reason, 1), (first, _) -> first.plusOne());
            }
        }

        private Imported result(
                @Nullable FilePlace stoppedAt, @Nullable String stoppedBecause, @Nullable Long unknownThrough) {
            return new Imported(
                    selected,
                    sent,
                    refused,
                    List.copyOf(refusals.values()),
                    leftOut,
                    differences.entrySet().stream()
                            .map(each -> new Imported.DifferenceCount(
                                    each.getKey(), each.getKey().text(), each.getValue()))
                            .toList(),
                    part,
                    stoppedAt == null ? null : stoppedAt.line(),
                    stoppedAt == null ? null : stoppedAt.number(),
                    stoppedBecause,
                    unknownThrough);
        }
    }
}
