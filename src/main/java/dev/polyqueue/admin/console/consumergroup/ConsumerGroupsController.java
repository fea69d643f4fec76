package dev.polyqueue.admin.console.consumergroup;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Manages consumer groups by the rules of their API, and tries out their filters. */
@Tag(name = "Consumer groups")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH)
class ConsumerGroupsController {

    private final ConsoleConsumerGroupService groups;

    ConsumerGroupsController(ConsoleConsumerGroupService groups) {
        this.groups = groups;
    }

    /**
     * Creates a consumer group. The body uses the same format as a consumer group in a queue file, and is validated by
     * OCI Queue's rules.
     *
     * @param attributes the settings, in queue file format
     */
    @PostMapping("/groups")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void addConsumerGroup(QueueReference reference, @RequestBody Map<String, @Nullable Object> attributes) {
        groups.create(reference, attributes);
    }

    /**
     * Changes a consumer group. The body is the same as for {@code addConsumerGroup}. Omitted attributes keep their
     * values.
     *
     * @param group the consumer group's {@code name} or {@code displayName} from {@code showQueue}
     * @param attributes the settings, in queue file format
     */
    @PatchMapping("/groups/{group}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeConsumerGroup(
            QueueReference reference,
            @PathVariable String group,
            @RequestBody Map<String, @Nullable Object> attributes) {
        groups.change(reference, group, attributes);
    }

    /**
     * Deletes a consumer group and its messages.
     *
     * @param group the consumer group's {@code name} or {@code displayName} from {@code showQueue}
     */
    @DeleteMapping("/groups/{group}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeConsumerGroup(QueueReference reference, @PathVariable String group) {
        groups.delete(reference, group);
    }

    /**
     * Tries out a consumer group filter. The filter is applied to the queue's latest messages, and to a sample message
     * whose attributes you pass as parameters, such as {@code attribute.amount=2500}.
     *
     * @param parameters {@code attribute.<name>} is an attribute of the sample message
     */
    @GetMapping("/filter")
    Callable<FilterTrial> tryFilter(
            QueueReference reference,
            @RequestParam String filter,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters) {
        return () -> groups.tryFilter(reference, filter, parameters);
    }
}
