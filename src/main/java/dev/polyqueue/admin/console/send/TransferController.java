package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.StreamedResponse;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.ConsoleUser;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports messages to files, and imports such files into queues of any API. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH)
class TransferController {

    /** The media type of files with one JSON message per line. */
    private static final String LINES = "application/x-ndjson";

    /** The size of one chunk in the worst case: it ends with the largest message, and every byte is escaped. */
    private static final int EXPORT_BYTES = 8 << 20;

    private final QueueCatalog catalog;
    private final MessageExportService exports;
    private final MessageImportService imports;
    private final ApiRegistry apis;
    private final MemoryBudget budget;

    /** An export keeps its memory for long, so viewers' exports would throttle everybody else in a shared budget. */
    private final MemoryBudget viewersBudget;

    private final WorkerPool readPool;

    TransferController(
            QueueCatalog catalog,
            MessageExportService exports,
            MessageImportService imports,
            ApiRegistry apis,
            MemoryBudget budget,
            WorkerPool readPool) {
        this.catalog = catalog;
        this.exports = exports;
        this.imports = imports;
        this.apis = apis;
        this.budget = budget;
        this.viewersBudget = new MemoryBudget(budget.limit());
        this.readPool = readPool;
    }

    /**
     * Downloads messages as a file. Selects messages the same way as {@code listMessages}, and includes their bodies.
     * They are in the order of sending: within each message group in a FIFO queue, and otherwise if there are up to
     * 10,000. Each message that stays in the queue is included once, whatever consumers do meanwhile. With
     * {@code messages} or {@code selection}, those that were received since they were selected are skipped, as in other
     * actions. If the database stops responding, the last line contains an {@code error} field.
     *
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     * @param messages the {@code key} of each message to download, separated by commas. Default: all matching messages
     * @param selection the {@code id} from {@code createSelection}, in place of filters
     * @param endMark whether a whole export ends with an empty line, which an import ignores. Behind a proxy that
     *     speaks HTTP/1.0 to the server, only its absence shows that an export was cut off
     */
    @GetMapping("/export")
    void exportMessages(
            QueueReference reference,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String messages,
            @RequestParam(required = false) @Nullable String selection,
            @RequestParam(defaultValue = "false") boolean endMark,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        Queue queue = catalog.find(reference);
        Map<String, String> filters = new LinkedHashMap<>(parameters);
        filters.remove("endMark");
        MessageExport export = exports.export(queue, group, filters, messages, selection);
        MemoryBudget own = ConsoleUser.of(request).isViewer() ? viewersBudget : budget;
        Reservation memory = own.tryReserveForRequest(EXPORT_BYTES).orElseThrow(OverloadedException::new);
        response.setContentType(LINES);
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(apis.queueName(queue) + ".ndjson", StandardCharsets.UTF_8)
                        .build()
                        .toString());
        StreamedResponse.begin(
                request,
                () -> readPool.submit(endMark ? export::nextChunkWithEndMark : export::nextChunk)
                        .exceptionally(export::failure),
                () -> {
                    memory.close();
                    export.close();
                });
    }

    /**
     * Imports messages into a queue in any API. All of them are checked first, and none is sent if one is invalid. The
     * body has up to 16 MiB and 50,000 messages: those from {@code exportMessages} or {@code aws sqs receive-message},
     * one after another or in arrays. With curl, use {@code --data-binary @file}.
     */
    @PostMapping("/import")
    Imported importMessages(
            QueueReference reference,
            ImportOptions options,
            HttpServletRequest request,
            @RequestBody(required = false) byte @Nullable [] file) {
        byte[] bytes = bytes(request, file);
        return imports.importFile(catalog.findToChange(reference), options, bytes);
    }

    /**
     * Checks a file as {@code importMessages} does, and sends nothing.
     *
     * <p>To import a file of any size, check its first bytes with {@code from=start}, and go on as the answer's
     * {@code part} says. If nothing is refused, import each part's bytes with its {@code from} and {@code repeats}, and
     * with {@code more=true}.
     */
    @PostMapping("/import/check")
    Imported checkImport(
            QueueReference reference,
            ImportOptions options,
            HttpServletRequest request,
            @RequestBody(required = false) byte @Nullable [] file) {
        byte[] bytes = bytes(request, file);
        return imports.check(catalog.findToChange(reference), options, bytes);
    }

    private static byte[] bytes(HttpServletRequest request, byte @Nullable [] body) {
        String type = String.valueOf(request.getContentType());
        if (!type.startsWith(LINES) && !type.startsWith(MediaType.APPLICATION_JSON_VALUE)) {
            throw new InvalidRequestException("Send the file with the header Content-Type: " + LINES);
        }
        return Objects.requireNonNullElse(body, new byte[0]);
    }
}
