package dev.polyqueue.command;

import dev.polyqueue.command.TimeArgument.OnCalendar;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select messages. Only the server reads the conditions. */
final class FilterOptions {

    @Option(
            names = "--where",
            paramLabel = "<condition>",
            description = "A name, one of = != < <= > >=, and a value, such as 'body.amount >= 1000',"
                    + " attribute.kind=invoice, search=<text or ID>, state=inFlight or 'cause != lateDelete'. A message"
                    + " without the field never matches. Repeat it for more")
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

    /** @param period such as ", since 2027-01-05 09:00:00 UTC"; empty if there is none */
    record Filter(Map<String, String> parameters, String period) {}

    /** @param implied the conditions that the command adds */
    Filter resolve(Supplier<Instant> clock, Map<String, String> implied) {
        Map<String, String> parameters = new LinkedHashMap<>(implied);
        for (int i = 0; i < conditions.size(); i++) {
            parameters.put("where." + (i + 1), conditions.get(i));
        }
        if (since == null && until == null) {
            return new Filter(parameters, "");
        }
        Instant now = clock.get();
        checkDays(now);
        Instant start = since == null ? null : since.resolve(now, zone.get(), -1);
        Instant end = until == null ? null : until.resolve(now, zone.get(), -1);
        if (start != null && end != null && !start.isBefore(end)) {
            throw new UsageException(
                    "--since (" + zone.text(start) + ") must be earlier than --until (" + zone.text(end) + ")");
        }
        String period = "archived".equals(implied.get("state")) ? ", finished" : ",";
        if (start != null) {
            parameters.put("since", start.toString());
            period += " since " + zone.text(start);
        }
        if (end != null) {
            parameters.put("until", end.toString());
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
            throw new UsageException("--until needs a date, because --since is not today. Write it like " + start.date()
                    + "T" + end.time());
        }
    }
}
