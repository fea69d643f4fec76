package dev.polyqueue.admin.testtools.check;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.Redaction;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.platform.http.Problem;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Fast-forwards through the redeliveries of a message that its consumer cannot process. */
@Tag(name = "Clock")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/clock")
class DeadLetterClockController {

    private final DeadLetterClock clock;
    private final SourceNameResolver names;
    private final IdleWarningTracker idleWarnings;

    DeadLetterClockController(DeadLetterClock clock, SourceNameResolver names, IdleWarningTracker idleWarnings) {
        this.clock = clock;
        this.names = names;
        this.idleWarnings = idleWarnings;
    }

    /**
     * @param queue the queue that the message is received from, specified as in {@code findEvents}
     * @param consumerGroup watch only this consumer group
     * @param maxWait the longest time to wait for each delivery; {@code 10s} by default
     * @param processingTime how long the consumer has to delete the message, in real time. The default is
     *     {@code 1500ms}, because frameworks batch deletes for up to a second. If the queue triggers a function, the
     *     server waits for the function's result instead, for this long or for {@code wait}, whichever is longer
     */
    record UntilDeadLettered(
            @NotNull(message = "is required, as in \\{\"queue\": \"orders\"\\}")
            @Size(max = Redaction.MAX_NAME_LENGTH, message = Redaction.NAME_TOO_LONG)
            String queue,

            @Size(max = Redaction.MAX_NAME_LENGTH, message = Redaction.NAME_TOO_LONG) @Nullable
            String consumerGroup,

            @JsonProperty("wait") @Nullable String maxWait,
            @Nullable String processingTime) {}

    /**
     * @param deliveries how many times the message was received before it was dead-lettered
     * @param event its {@code deadLettered} event
     */
    record DeadLettered(int deliveries, EventView event) {}

    /**
     * Advances the clock until a message is dead-lettered. Repeats three steps: waits for a delivery, gives the
     * consumer time to delete or release the message, and advances the clock to the end of the visibility timeout.
     * This also works if the message was sent, received or even dead-lettered before the call, as long as no other
     * message was sent after that. If the consumer deletes the message too late, {@code verifyFaults} fails.
     */
    @PostMapping("/advance-until-dead-lettered")
    @ApiResponse(
            responseCode = "200",
            description = "A message was dead-lettered",
            content = @Content(schema = @Schema(implementation = DeadLettered.class)))
    @ApiResponse(
            responseCode = "408",
            description = "No consumer received the message in time",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    @ApiResponse(
            responseCode = "409",
            description = "The message was deleted, or the queue has no dead-letter queue",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<DeadLettered> advanceUntilDeadLettered(
            TestAccounts accounts, @RequestBody @Valid UntilDeadLettered request) {
        return () -> {
            var dead = clock.advance(
                    accounts.names(),
                    SourceFilter.ofQueue(request.queue, request.consumerGroup, null),
                    Durations.wait(Objects.requireNonNullElse(request.maxWait, "10s")),
                    Durations.wait("processingTime", Objects.requireNonNullElse(request.processingTime, "1500ms")));
            idleWarnings.checkedDeadLetter(dead.last());
            return new DeadLettered(dead.receives(), EventView.of(dead.last(), names));
        };
    }
}
