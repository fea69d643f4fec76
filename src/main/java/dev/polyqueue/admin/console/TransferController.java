package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.MessageSender.Sent;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.StreamedResponse;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Writes messages into files, and sends them from such files to queues of any API. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}")
class TransferController {

    /** A message in each line, in JSON. */
    static final String LINES = "application/x-ndjson";

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_REFUSALS = 1_000;

    /** All lines of an import are parsed before the first is sent, and a short one takes many times its size. */
    private static final int MAX_LINES = 50_000;

    /** What the lines of one step can take, if it ends with the largest message and everything must be escaped. */
    private static final int EXPORT_BYTES = 8 << 20;

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final MessageSender sender;
    private final Clocks clocks;
    private final ApiNames apis;
    private final MemoryBudget budget;

    TransferController(
            QueueCatalog catalog,
            MessageSearchService search,
            MessageSender sender,
            Clocks clocks,
            ApiNames apis,
            MemoryBudget budget) {
        this.catalog = catalog;
        this.search = search;
        this.sender = sender;
        this.clocks = clocks;
        this.apis = apis;
        this.budget = budget;
    }

    /**
     * Downloads messages as a file. Selects messages as {@code listMessages} does, with their bodies. Messages that are
     * received meanwhile are in the file too, once. If the database stops responding in between, the last line has the
     * field {@code error}.
     *
     * @param group a consumer group or dead-letter group. By default, the one that every queue has
     * @param messages the {@code key} of each message to download, separated by commas. By default, all that match
     */
    @GetMapping("/export")
    void exportMessages(
            QueueReference reference,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String messages,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        Queue queue = catalog.find(reference);
        ConsumerGroup chosen = QueuesController.consumerGroup(queue, group);
        Map<String, String> criteria = new HashMap<>(parameters);
        criteria.remove("messages");
        MessageFilter filter = MessageFilter.of(criteria, apis.of(queue)).reading(SearchOrder.AT_LEAST_ONCE, true);
        Export.Source source = messages == null
                ? after -> search.next(queue, chosen, filter.criteria(), after, MAX_PER_STEP)
                : selected(queue, chosen, messages);
        Reservation memory = budget.tryReserveForRequest(EXPORT_BYTES).orElseThrow(OverloadedException::new);
        response.setContentType(LINES);
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(apis.queueName(queue) + ".ndjson", StandardCharsets.UTF_8)
                        .build()
                        .toString());
        StreamedResponse.begin(request, new Export(source, found -> view(queue, filter, found)), memory::close);
    }

    private Export.Source selected(Queue queue, ConsumerGroup consumerGroup, String keys) {
        List<MessagePosition> positions = Stream.of(keys.split(","))
                .map(key -> MessageView.position("The key of a message", key))
                .toList();
        return after -> {
            int next = after == null ? 0 : positions.indexOf(after) + 1;
            MessagePosition end = next + 1 < positions.size() ? positions.get(next) : null;
            return search.find(queue, consumerGroup, positions.get(next), true)
                    .thenApply(found -> new SearchPage(found.stream().toList(), end, 1));
        };
    }

    private Optional<MessageView> view(Queue queue, MessageFilter filter, FoundMessage found) {
        return filter.exact().test(found.message())
                ? Optional.of(MessageView.exported(
                        apis.messageId(queue, found.message().id()), found, clocks.now(queue.account())))
                : Optional.empty();
    }

    /**
     * What became of the lines of a file.
     *
     * @param sent how many messages are stored now
     * @param refused how many lines were not sent, because the message was not valid or a duplicate
     * @param refusals the first 1,000 of them, with the reasons
     * @param leftOut what messages of this queue cannot have, and some lines did
     * @param stoppedAt the first line that was not sent because the database did not respond; absent if all were
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Imported(
            int sent,
            int refused,
            List<Refusal> refusals,
            Set<Field> leftOut,
            @Nullable Integer stoppedAt) {}

    /** @param line its number, from 1 */
    record Refusal(int line, String message) {}

    private record Line(int number, OutgoingMessage message) {}

    /**
     * Sends the messages of a file to a queue of any API. For files from {@code exportMessages}, of which a request can
     * have 16 MiB and 50,000 lines. The messages are sent in their order, by the rules of the queue's API. With curl,
     * use {@code --data-binary @file}.
     */
    @PostMapping("/import")
    Imported importMessages(QueueReference reference, HttpServletRequest request, @RequestBody byte[] file) {
        if (!String.valueOf(request.getContentType()).startsWith(LINES)) {
            throw new InvalidRequestException("Send the lines with the header Content-Type: " + LINES);
        }
        Queue queue = catalog.findToChange(reference);
        Set<Field> known = apis.of(queue).messageFields(queue);
        Set<Field> leftOut = EnumSet.noneOf(Field.class);
        List<Refusal> refused = new ArrayList<>();
        List<Line> valid = new ArrayList<>();
        String[] lines = new String(file, StandardCharsets.UTF_8).split("\r?\n", MAX_LINES + 1);
        if (lines.length > MAX_LINES && !lines[MAX_LINES].isBlank()) {
            throw new InvalidRequestException("A request can have at most " + MAX_LINES + " lines. Send the file in parts");
        }
        for (int i = 0; i < lines.length; i++) {
            if (!lines[i].isBlank()) {
                try {
                    OutgoingMessage message = MessageSender.read(lines[i]);
                    message.fields().stream()
                            .filter(field -> !known.contains(field))
                            .forEach(leftOut::add);
                    OutgoingMessage possible = message.only(known);
                    sender.check(queue, possible);
                    valid.add(new Line(i + 1, possible));
                } catch (InvalidRequestException invalid) {
                    refused.add(new Refusal(i + 1, String.valueOf(invalid.getMessage())));
                }
            }
        }
        if (valid.isEmpty() && refused.isEmpty()) {
            throw new InvalidRequestException("There is no message in the file");
        }
        int sent = 0;
        for (int begin = 0; begin < valid.size(); begin += MAX_PER_STEP) {
            List<Line> next = valid.subList(begin, Math.min(valid.size(), begin + MAX_PER_STEP));
            try {
                List<Sent> results = sender.send(
                                queue.key(), next.stream().map(Line::message).toList())
                        .join();
                for (int i = 0; i < results.size(); i++) {
                    String problem = results.get(i).problem();
                    if (problem == null) {
                        sent++;
                    } else {
                        refused.add(new Refusal(next.get(i).number, problem));
                    }
                }
            } catch (CompletionException outage) {
                if (EngineException.causeOf(outage) instanceof EngineException) {
                    return imported(sent, refused, leftOut, next.get(0).number);
                }
                throw outage;
            }
        }
        return imported(sent, refused, leftOut, null);
    }

    private static Imported imported(int sent, List<Refusal> refused, Set<Field> leftOut, @Nullable Integer stoppedAt) {
        List<Refusal> first = refused.stream()
                .sorted(Comparator.comparingInt(Refusal::line))
                .limit(MAX_REFUSALS)
                .toList();
        return new Imported(sent, refused.size(), first, leftOut, stoppedAt);
    }
}
