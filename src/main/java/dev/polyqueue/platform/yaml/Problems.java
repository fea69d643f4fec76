package dev.polyqueue.platform.yaml;

import dev.polyqueue.platform.log.PrintableText;
import dev.polyqueue.platform.settings.InvalidSettingException;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Collects the mistakes in files, so that the user can fix them in one go. A file can repeat a long value in thousands
 * of mistakes, so only the first ones are kept, and long texts are shortened.
 */
public final class Problems {

    private static final int MAX_LISTED = 100;
    private static final int MAX_TEXT_LENGTH = 1_000;
    private static final int MAX_QUOTED_LENGTH = 200;

    private record Problem(Location location, String text) implements Comparable<Problem> {

        @Override
        public int compareTo(Problem other) {
            int order = location.compareTo(other.location);
            return order != 0 ? order : text.compareTo(other.text);
        }
    }

    /** Has room for one more than is listed, which shows where the list was cut off. */
    private final NavigableSet<Problem> found = new TreeSet<>();

    private final Predicate<Location> ignored;
    private int count;

    public Problems() {
        this(_ -> false);
    }

    /** @param ignored tells where a problem does not matter */
    public Problems(Predicate<Location> ignored) {
        this.ignored = ignored;
    }

    /** @param text what is wrong and how to fix it, without a full stop */
    public void add(Location location, String text) {
        if (ignored.test(location)) {
            return;
        }
        found.add(new Problem(location, shorten(Lookalikes.showSpaces(shorten(text)))));
        if (found.size() > MAX_LISTED + 1) {
            found.pollLast();
        }
        count++;
    }

    /** Shortens a problem's text. The middle is left out, because the reason often follows a quoted value. */
    public static String shorten(String text) {
        return StringUtils.abbreviateMiddle(text, "...", MAX_TEXT_LENGTH);
    }

    /** Shortens a value before it goes into a problem's text, so that it is not copied in full. */
    public static String excerpt(String value) {
        return StringUtils.abbreviateMiddle(value, "...", MAX_QUOTED_LENGTH);
    }

    /**
     * Runs a step, and records a problem if it throws the given exception.
     *
     * @param refusal the type of exception that signals invalid input
     * @return the step's result, or null if it threw that exception
     */
    public <T> @Nullable T check(Location location, Class<? extends RuntimeException> refusal, Supplier<T> step) {
        try {
            return step.get();
        } catch (RuntimeException refused) {
            if (!refusal.isInstance(refused)) {
                throw refused;
            }
            add(location, withoutFullStop(String.valueOf(refused.getMessage())));
            return null;
        }
    }

    /** Like {@link #check(Location, Class, Supplier)}, for a step without a result. */
    public void check(Location location, Class<? extends RuntimeException> refusal, Runnable step) {
        check(location, refusal, () -> {
            step.run();
            return location;
        });
    }

    /**
     * Adds an object to the map, or records a problem if its key is already taken.
     *
     * @param what describes the object and the scope of its name, such as {@code the queue a of this account}
     */
    public <K, D extends Located> void addUnique(Map<K, D> declared, K key, D object, String what) {
        D first = declared.putIfAbsent(key, object);
        if (first != null) {
            add(object.location(), what + " is already declared at " + first.location());
        }
    }

    private static String withoutFullStop(String text) {
        return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    }

    /**
     * The number of problems added, including duplicates, so that an invalid declaration also raises the count when a
     * YAML alias repeats it.
     */
    public int count() {
        return count;
    }

    /**
     * @param setting the setting that lists the files
     * @throws InvalidSettingException if there are any problems
     */
    public void throwIfAny(String setting, String files) {
        if (!found.isEmpty()) {
            String number = found.size() > MAX_LISTED ? "more than " + MAX_LISTED : Integer.toString(found.size());
            String list = lines().stream().map(PrintableText::escape).collect(Collectors.joining("\n"));
            String errors = number + (found.size() == 1 ? " error in " : " errors in ");
            throw new InvalidSettingException(setting + ": " + errors + files + ":\n" + list);
        }
    }

    /** One line per problem, {@code location: text}, sorted by location. */
    public List<String> lines() {
        return listed().map(problem -> problem.location() + ": " + problem.text())
                .toList();
    }

    /** The problems without their locations, for input that is not a file. */
    public List<String> texts() {
        return listed().map(Problem::text).toList();
    }

    private Stream<Problem> listed() {
        if (found.size() <= MAX_LISTED) {
            return found.stream();
        }
        Problem rest = new Problem(found.last().location(), "only the first " + MAX_LISTED + " problems are listed");
        return Stream.concat(found.stream().limit(MAX_LISTED), Stream.of(rest));
    }
}
