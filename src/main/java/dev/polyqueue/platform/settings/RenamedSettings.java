package dev.polyqueue.platform.settings;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The former names of settings. They stop the start, because a server that ignored its keys or its allowed origins
 * would be more open than its operator believes.
 */
final class RenamedSettings {

    private static final List<Rename> ALL = List.of(
            Rename.of("sqs.region", "aws.region"),
            Rename.of("sqs.one-region", "aws.one-region"),
            Rename.of("sqs.account", "aws.account"),
            Rename.of("sqs.keys", "aws.keys"),
            Rename.of("sqs.public-base-url", "aws.public-base-url"),
            Rename.of("sqs.cors-origins", "aws.cors-origins"),
            Rename.of("sqs.forwarded-headers", "forwarded-headers"),
            Rename.of("oci.forwarded-headers", "forwarded-headers"),
            Rename.of("mns.forwarded-headers", "forwarded-headers"));

    private RenamedSettings() {}

    /**
     * Returns the current name of a renamed setting, or nothing for any other name.
     *
     * @param given a property name or an environment variable; the result has the same form and keeps its list index
     */
    static Optional<String> currentName(String given) {
        for (Rename rename : ALL) {
            Matcher former = rename.former.matcher(given);
            if (former.matches()) {
                String name = rename.current + former.group(1);
                return Optional.of(
                        given.contains(".")
                                ? name
                                : name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT));
            }
        }
        return Optional.empty();
    }

    /** @param former matches every spelling that Spring Boot accepts; its group is a list index and what follows it */
    private record Rename(Pattern former, String current) {

        static Rename of(String former, String current) {
            String spellings = ("polyqueue." + former).replaceAll("[.-]", "[._-]?");
            return new Rename(
                    Pattern.compile(spellings + "(|[._\\[]\\d.*)", Pattern.CASE_INSENSITIVE), "polyqueue." + current);
        }
    }
}
