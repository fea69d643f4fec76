package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.catalog.QueueApi;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.AuditLog;
import dev.polyqueue.security.ConsoleUser;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Erases the matches of a search from everywhere on the server. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping("/_polyqueue")
class ErasureController {

    private final ConsoleErasureService erasures;

    ErasureController(ConsoleErasureService erasures) {
        this.erasures = erasures;
    }

    /**
     * Describes the erasure of what {@code searchAllQueues} finds. It takes the matches and their replays from all
     * queues, consumer groups and archives, even in flight, from pushes that are waiting, and from this server's
     * history. Repeat {@code showErasurePreview} while its status is {@code counting}. Then pass its {@code id} to
     * {@code startErasure} or {@code discardErasure}. It needs an operator, and lasts a day.
     *
     * @param account an account, or {@code default} for the default accounts. Default: all accounts
     * @param queue the only queue to erase from. It needs {@code account}
     * @param api that queue's API, if its name is ambiguous
     * @param region that queue's region, if its name is ambiguous
     * @param group the only consumer group or dead-letter group of that queue to erase from
     */
    @PostMapping("/previews/erasures")
    @ResponseStatus(HttpStatus.CREATED)
    Preview previewErasure(
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String queue,
            @RequestParam(required = false) @Nullable QueueApi api,
            @RequestParam(required = false) @Nullable String region,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody @Valid ErasureRequest request,
            HttpServletRequest http) {
        Map<String, String> place = new HashMap<>();
        put(place, "account", account);
        put(place, "queue", queue);
        put(place, "api", api == null ? null : api.name());
        put(place, "region", region);
        put(place, "group", group);
        return erasures.preview(place, request.filter(), ConsoleUser.of(http), AuditLog.caller(http));
    }

    /** An unset shell variable must not widen an erasure to all accounts. */
    private static void put(Map<String, String> place, String name, @Nullable String value) {
        if (value != null && value.isBlank()) {
            throw new InvalidRequestException(name + " must not be empty");
        }
        if (value != null) {
            place.put(name, value);
        }
    }

    /**
     * Shows the preview of one of your erasures.
     *
     * @param id the {@code id} from {@code previewErasure}
     */
    @GetMapping("/previews/erasures/{erasure}")
    Preview showErasurePreview(@PathVariable("erasure") String id, HttpServletRequest http) {
        return erasures.showPreview(id, ConsoleUser.of(http));
    }

    /**
     * Deletes one of your erasures, unless it was started. Succeeds if there is none.
     *
     * @param id the {@code id} from {@code previewErasure}
     */
    @DeleteMapping("/previews/erasures/{erasure}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void discardErasure(@PathVariable("erasure") String id, HttpServletRequest http) {
        erasures.discard(id, ConsoleUser.of(http));
    }

    /**
     * Erases the previewed messages, even those that have been archived or replayed since, and then searches again.
     * Send the same {@code filter} as for the preview, because the server does not store its values. Repeat
     * {@code showErasure} while the status is {@code running}.
     *
     * @param id the {@code id} from {@code previewErasure}
     */
    @PostMapping("/erasures/{erasure}/start")
    ErasureView startErasure(
            @PathVariable("erasure") String id, @RequestBody @Valid ErasureRequest request, HttpServletRequest http) {
        return erasures.start(id, request.filter(), ConsoleUser.of(http), AuditLog.caller(http));
    }

    /**
     * Shows the progress of one of your erasures.
     *
     * @param id the {@code id} from {@code previewErasure}
     */
    @GetMapping("/erasures/{erasure}")
    ErasureView showErasure(@PathVariable("erasure") String id, HttpServletRequest http) {
        return erasures.show(id, ConsoleUser.of(http));
    }
}
