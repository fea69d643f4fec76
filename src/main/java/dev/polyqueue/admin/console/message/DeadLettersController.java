package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Counts dead letters by source queue, by cause and by the value of an attribute, such as an error type. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH + "/dead-letters")
class DeadLettersController {

    private final DeadLetterCountService deadLetters;

    DeadLettersController(DeadLetterCountService deadLetters) {
        this.deadLetters = deadLetters;
    }

    /**
     * Counts dead letters by source and cause. Each request spends up to a quarter of a second counting. As long as
     * the response includes {@code next}, repeat the request with that value as {@code after}, and add up the counts.
     * To redrive the counted messages, use {@code createTask} with {@code source}, {@code cause} and
     * {@code attribute.<name>}.
     *
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     * @param by the name of an attribute to count by as well, such as one that holds an error type
     * @param withoutLive whether to leave out the messages that were sent directly, unless it is a dead-letter queue
     * @param after the value of {@code next} in the previous response
     */
    @GetMapping
    Callable<DeadLetterCounts> countDeadLetters(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String by,
            @RequestParam(defaultValue = "false") boolean withoutLive,
            @RequestParam(required = false) @Nullable String after) {
        return () -> deadLetters.count(reference, group, by, withoutLive, after);
    }
}
