package dev.polyqueue.command;

import dev.polyqueue.command.TimeArgument.OnCalendar;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select messages. The server checks the conditions, but none may be dropped on the way there. */
final class FilterOptions {

    /** The API's parameters that are no conditions. */
    private static final Set<String> RESERVED =
            Set.of("api", "account", "region", "group", "after", "limit", "field", "order");

    @Option(
            names = "--where",
            paramLabel = "<name>=<value>",
            description = "A condition, such as body.customer.id=42, attribute.kind=invoice, search=<text or ID>,"
                    + " state=inFlight, source=orders or cause=lateDelete. Repeat it for more")
    List<String> conditions = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = TimeArgument.LABEL,
            converter = TimeArgument.Converter.class,
            description = "Only messages sent since then, such as 24h, 2027-01-05 or 2027-01-05T09:00. With"
                    + " state=archived and in a replay, those finished since then")
    @Nullable
    TimeArgument since;

    @Option(
            names = "--until",
            paramLabel = TimeArgument.LABEL,
            converter = TimeArgument.Converter.class,
            description = "The end of that period. A date means the start of its day")
    @Nullable
    TimeArgument until;

    @Mixin
    ZoneOption zone = new ZoneOption();

    /** @param period such as ", sent since 2027-01-05 09:00:00 UTC"; empty if there is none */
    record Filter(Map<String, String> parameters, String period) {}

    /** @param implied the conditions that the command adds */
    Filter resolve(Supplier<Instant> clock, Map<String, String> implied) {
        Map<String, String> parameters = new LinkedHashMap<>(implied);
        for (String condition : conditions) {
            String[] parts = condition.split("=", 2);
            // The API ignores most empty values, so an unset shell variable would select everything
            if (parts.length < 2 || parts[0].isBlank() || (parts[1].isBlank() && !parts[0].contains("."))) {
                throw new CommandException("--where needs a name and a value, as in body.id=42, not " + condition);
            }
            if (RESERVED.contains(parts[0])) {
                throw new CommandException(parts[0] + " is not a condition for --where. See --help");
            }
            add(parameters, parts[0], parts[1]);
        }
        if (since == null && until == null) {
            return new Filter(parameters, "");
        }
        Instant now = clock.get();
        checkDays(now);
        Instant start = since == null ? null : since.resolve(now, zone.get(), -1);
        Instant end = until == null ? null : until.resolve(now, zone.get(), -1);
        if (start != null && end != null && !start.isBefore(end)) {
            throw new CommandException(
                    "--since (" + zone.text(start) + ") must be earlier than --until (" + zone.text(end) + ")");
        }
        String event = "archived".equals(parameters.get("state")) ? "finished" : "sent";
        String period = ", " + event;
        if (start != null) {
            add(parameters, event + "After", start.toString());
            period += " since " + zone.text(start);
        }
        if (end != null) {
            add(parameters, event + "Before", end.toString());
            period += " until " + zone.text(end);
        }
        return new Filter(parameters, period);
    }

    /** An end without a date is today, but after a start on another day, the user may mean that day. */
    private void checkDays(Instant now) {
        if (since instanceof OnCalendar start
                && until instanceof OnCalendar end
                && start.date() != null
                && end.date() == null
                && !start.date().equals(end.day(now, zone.get()))) {
            throw new CommandException("--until needs a date, because --since is not today. Write it like "
                    + start.date() + "T" + end.time());
        }
    }

    private static void add(Map<String, String> parameters, String name, String value) {
        String other = parameters.putIfAbsent(name, value);
        if (other != null && !other.equals(value)) {
            throw new CommandException(name + " cannot be both " + other + " and " + value);
        }
    }
}
