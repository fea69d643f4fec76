package dev.polyqueue.command;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Numbers and commands in sentences. */
final class Words {

    private Words() {}

    /** Such as "1 message" or "2 messages". */
    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Such as "45s" or "3h 5m". */
    static String age(Duration age) {
        if (age.toDays() > 0) {
            return age.toDays() + "d " + age.toHoursPart() + "h";
        }
        if (age.toHours() > 0) {
            return age.toHours() + "h " + age.toMinutesPart() + "m";
        }
        return age.toMinutes() > 0
                ? age.toMinutes() + "m " + age.toSecondsPart() + "s"
                : Math.max(0, age.toSeconds()) + "s";
    }

    /** Arguments that are safe to paste into a shell. */
    static String quoted(List<String> arguments) {
        return arguments.stream()
                .map(word -> word.matches("[\\w./:=-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
