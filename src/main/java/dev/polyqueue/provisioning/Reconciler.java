package dev.polyqueue.provisioning;

import dev.polyqueue.platform.log.PrintableLog;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Creates or changes objects so that they match their declarations. Logs each change, and counts the outcomes. */
public final class Reconciler {

    private static final int MAX_ATTEMPTS = 5;

    private final Consumer<String> info;
    private final Consumer<String> warning;

    /**
     * The keys of the objects that may be changed, namely those that this instance has created; null for all objects.
     */
    private @Nullable Set<Object> changeable;

    private final Map<Object, Declared> reconciled = new LinkedHashMap<>();
    private final List<String> undeclared = new ArrayList<>();

    private int created;
    private int changed;
    private int unchanged;

    /**
     * @param info receives a line for each object that was created or changed
     * @param warning receives a line for each difference that cannot be resolved
     */
    public Reconciler(Consumer<String> info, Consumer<String> warning) {
        this.info = info;
        this.warning = warning;
    }

    /** Returns a reconciler that does not change objects that already existed. */
    static Reconciler creatingOnly(Consumer<String> info) {
        Reconciler reconciler = new Reconciler(info, info);
        reconciler.changeable = new HashSet<>();
        return reconciler;
    }

    /**
     * The change that makes an object match its declaration.
     *
     * @param differences descriptions for the log; empty if the object already matches
     * @param apply returns the changed object, or empty if it no longer exists
     */
    public record Change<T>(List<String> differences, Supplier<Optional<T>> apply) {

        /**
         * Creates a change whose differences are the declared keys that would alter the definition.
         *
         * @param changesByKey for each declared key, how it changes a definition
         */
        public static <T, D> Change<T> of(
                D definition, Map<String, UnaryOperator<D>> changesByKey, Supplier<Optional<T>> apply) {
            List<String> keys = changesByKey.entrySet().stream()
                    .filter(entry -> !entry.getValue().apply(definition).equals(definition))
                    .map(Map.Entry::getKey)
                    .toList();
            return new Change<>(keys, apply);
        }
    }

    /**
     * Creates an object, or changes the existing one. Retries if it is created or deleted concurrently.
     *
     * @param create returns empty if the object already exists
     * @param unavailable supplies the API's error in case every attempt fails
     */
    public <T> T reconcile(
            Declared declared,
            Supplier<Optional<T>> find,
            Supplier<Optional<T>> create,
            Function<T, Change<T>> change,
            Supplier<? extends RuntimeException> unavailable) {
        reconciled.put(declared.key(), declared);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<T> present = find.get();
            Optional<T> result = present.isEmpty() ? create.get() : change(declared, present.get(), change);
            if (result.isPresent()) {
                if (present.isEmpty()) {
                    created++;
                    if (changeable != null) {
                        changeable.add(declared.key());
                    }
                    info.accept("Created " + declared.title() + " (" + declared.location() + ")");
                }
                return result.get();
            }
        }
        throw unavailable.get();
    }

    private <T> Optional<T> change(Declared declared, T present, Function<T, Change<T>> changes) {
        if (changeable != null && !changeable.contains(declared.key())) {
            return Optional.of(present);
        }
        Change<T> change = changes.apply(present);
        if (change.differences().isEmpty()) {
            unchanged++;
            return Optional.of(present);
        }
        Optional<T> result = change.apply().get();
        if (result.isPresent()) {
            changed++;
            info.accept("Changed " + declared.title() + ": " + String.join(", ", change.differences()) + " ("
                    + declared.location() + ")");
        }
        return result;
    }

    /**
     * Warns that an object differs from its declaration and cannot be changed to match.
     *
     * @param how the difference, and how the user can resolve it
     */
    public void warnUnchangeable(Location location, Declared declared, String how) {
        warning.accept(declared.title() + " differs from its declaration: " + how + " (" + location + ")");
    }

    /** The declarations that have been applied so far, by their keys. */
    public Map<Object, Declared> reconciled() {
        return Collections.unmodifiableMap(reconciled);
    }

    /**
     * Notes a dead-letter policy, filter or trigger that is in effect although no file declares it. It is kept, because
     * resetting it could delete messages.
     *
     * @param what such as {@code a filter}
     * @param removal how to remove it, in the imperative
     */
    public void noteUndeclared(Declared owner, String what, String removal) {
        undeclared.add(owner.title() + " has " + what + " (" + owner.location() + "). To remove it, " + removal);
    }

    /** Logs one warning for everything that {@link #noteUndeclared} has noted. */
    void warnOfUndeclared(Logger log) {
        if (!undeclared.isEmpty()) {
            log.warn(
                    PrintableLog.MULTILINE,
                    "Some settings are still in effect although no loaded file declares them. An API call may"
                            + " have set them, or an earlier version of a file. To keep one without this warning, declare it."
                            + " Before you remove a dead-letter policy, redrive the dead letters that you need.\n  {}",
                    undeclared.stream().map(PrintableLog::escape).collect(Collectors.joining("\n  ")));
        }
    }

    /**
     * Summarizes the counts in one line.
     *
     * @param files the names of the queue files
     */
    String summary(String files) {
        return "Applied " + files + ": " + created + " created, " + changed + " changed, " + unchanged + " unchanged";
    }
}
