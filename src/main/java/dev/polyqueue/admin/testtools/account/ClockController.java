package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.testtools.AccountTime;
import dev.polyqueue.engine.testtools.Due;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.platform.http.InvalidRequestException;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Moves and freezes account clocks. */
@Tag(name = "Clock")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/clock")
class ClockController {

    private static final Logger log = LoggerFactory.getLogger(ClockController.class);
    private static final Duration MAX_ADVANCE = Duration.ofDays(3_650);

    private final ClockRegistry clocks;
    private final AccountTime time;
    private final ApiRegistry apis;

    ClockController(ClockRegistry clocks, AccountTime time, ApiRegistry apis) {
        this.clocks = clocks;
        this.time = time;
        this.apis = apis;
    }

    /**
     * An account's clock. If the request covers more than one account, this is the first clock that differs from real
     * time, in alphabetical order.
     *
     * @param offset how far the clock is ahead of real time, as an ISO 8601 duration
     */
    record ShownClock(Instant now, boolean frozen, String offset) {}

    /**
     * @param by how far to move the clock, such as {@code 90s}, {@code 15m}, {@code 14d} or {@code PT15M}. A plain
     *     number means seconds
     */
    record Advance(
            @NotNull(message = "is required, as in \\{\"by\": \"15m\"\\}")
            String by) {}

    /**
     * The result of advancing the clock.
     *
     * @param visible the number of delayed or in-flight messages that became visible
     * @param expired the number of messages that were removed because their retention period ended
     */
    record Advanced(Instant now, long visible, long expired) {

        static Advanced of(Instant now, List<Due> due) {
            return new Advanced(
                    now,
                    due.stream().mapToLong(Due::visible).sum(),
                    due.stream().mapToLong(Due::expired).sum());
        }
    }

    /**
     * Shows the time on an account's clock. Each account has its own clock, which its queues, messages and topics
     * follow. The clock returns to real time after an hour without requests to the test tools. It survives a restart,
     * but running servers do not share their clocks.
     */
    @GetMapping
    ShownClock getClock(TestAccounts accounts) {
        String first = first(accounts);
        Times times = clocks.times();
        return new ShownClock(
                Instant.ofEpochMilli(times.of(first)),
                clocks.isFrozen(first),
                Duration.ofMillis(times.of(first) - times.service()).toString());
    }

    /**
     * Moves the clock forward. Responds once everything that was due by the new time has happened: delayed and
     * in-flight messages have become visible and reached waiting receivers, expired messages are gone, and topic
     * pushes were attempted at their due times. The server waits up to 20 seconds for running function invocations
     * before it moves the clock, and again for the invocations that result.
     */
    @PostMapping("/advance")
    Callable<Advanced> advanceClock(TestAccounts accounts, @RequestBody @Valid Advance request) {
        Duration by = distance(request.by);
        return () -> {
            List<Due> due = accounts.names().stream()
                    .map(account -> time.advance(account, by))
                    .toList();
            return Advanced.of(Instant.ofEpochMilli(clocks.now(first(accounts))), due);
        };
    }

    /**
     * Shows what advancing the clock would do, without moving it.
     *
     * @param by how far to move the clock, as in {@code advanceClock}
     */
    @GetMapping("/preview")
    Callable<Advanced> previewAdvance(TestAccounts accounts, @RequestParam String by) {
        Duration distance = distance(by);
        return () -> {
            List<Due> due = accounts.names().stream()
                    .map(account -> time.preview(account, distance))
                    .toList();
            return Advanced.of(Instant.ofEpochMilli(clocks.now(first(accounts))).plus(distance), due);
        };
    }

    private static Duration distance(String text) {
        Duration by = Durations.parse("by", text);
        if (by.isNegative() || by.compareTo(MAX_ADVANCE) > 0) {
            throw new InvalidRequestException("\"by\" must be from 0s to " + MAX_ADVANCE.toDays() + "d, not " + text
                    + ". A clock can go back only to real time");
        }
        return by;
    }

    /** Freezes the clock. A frozen clock moves only when you advance it. Long polls still time out in real time. */
    @PostMapping("/freeze")
    Callable<ShownClock> freezeClock(TestAccounts accounts) {
        return () -> change(accounts, time::freeze);
    }

    /** Restarts a frozen clock from the time that it shows. */
    @PostMapping("/resume")
    Callable<ShownClock> resumeClock(TestAccounts accounts) {
        return () -> change(accounts, time::resume);
    }

    /**
     * Returns the clock to real time. Visible messages stay visible. Delayed and in-flight messages stay hidden for
     * their remaining time, unless the clock was frozen and has fallen behind. If the clock was ahead, earlier MNS
     * receipt handles become invalid, because they contain the time when the message becomes visible again.
     */
    @DeleteMapping
    Callable<ShownClock> resetClock(TestAccounts accounts) {
        return () -> change(accounts, this::returnToRealTime);
    }

    private void returnToRealTime(String account) {
        time.returnToRealTime(account);
        apis.all().forEach(api -> api.forget(account));
    }

    /** Returns the clocks of unused accounts to real time. One that fails does not keep the others from it. */
    void returnUnused(Set<String> accounts) {
        for (String account : accounts) {
            try {
                returnToRealTime(account);
            } catch (EngineException outage) {
                log.debug("Cannot reset the clock for account {} to real time", account, outage);
            }
        }
    }

    private ShownClock change(TestAccounts accounts, Consumer<String> change) {
        accounts.names().forEach(change);
        return getClock(accounts);
    }

    private String first(TestAccounts accounts) {
        Times times = clocks.times();
        Predicate<String> isReal = account -> !clocks.isFrozen(account) && times.of(account) == times.service();
        return accounts.names().stream()
                .min(Comparator.<String, Boolean>comparing(isReal::test).thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }
}
