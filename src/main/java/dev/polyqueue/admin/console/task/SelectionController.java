package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.ConsoleUser;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Records the messages that match a search, for tasks and exports. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH + "/selections")
class SelectionController {

    private final SelectionService selections;

    SelectionController(SelectionService selections) {
        this.selections = selections;
    }

    /**
     * Records which messages match now. Takes the filters of {@code listMessages}, and changes no message, so viewers
     * may use it. Once its status is {@code selected}, pass its {@code id} to {@code createTask} or
     * {@code exportMessages}, as often as you like. A selection lasts a day, and each queue keeps each
     * user's newest 20. It fails if the search takes more than 10 minutes, or if there is too little disk space.
     *
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    SelectionView createSelection(
            QueueReference reference,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String group,
            HttpServletRequest http) {
        return selections.create(reference, parameters, group, ConsoleUser.of(http));
    }

    /**
     * Shows how many messages a selection has.
     *
     * @param id the {@code id} from {@code createSelection}
     * @param ids up to 500 message IDs, separated by commas, to find out which of them it lacks
     */
    @GetMapping("/{selection}")
    SelectionView showSelection(
            QueueReference reference,
            @PathVariable("selection") String id,
            @RequestParam(required = false) @Size(max = 500, message = "must have at most {max} IDs") @Nullable
                    List<String> ids) {
        return selections.show(reference, id, ids);
    }
}
