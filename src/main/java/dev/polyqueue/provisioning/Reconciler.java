package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates missing objects and applies the files' changes to the others. Logs each change, and counts the outcomes. */
public final class Reconciler {

    private static final int MAX_ATTEMPTS = 5;

    private final FileChanges changes;
    private final Consumer<String> info;
    private final Consumer<String> warning;

    /** The objects that may be changed, namely those that this instance has created; null for all objects. */
    private @Nullable Set<DeclarationId> changeable;

    private int created;
    private int changed;
    private int unchanged;
    private int removed;

    /**
     * @param info receives a line for each object that was created, changed or removed
     * @param warning receives a line for each difference that remains
     */
    Reconciler(FileChanges changes, Consumer<String> info, Consumer<String> warning) {
        this.changes = changes;
        this.info = info;
        this.warning = warning;
    }

    /** Returns a reconciler that does not change objects that already existed. */
    static Reconciler creatingOnly(Consumer<String> info) {
        Reconciler reconciler = new Reconciler(FileChanges.UNRECORDED, info, info);
        reconciler.changeable = new HashSet<>();
        return reconciler;
    }

    /**
     * The change that applies some edits to an object.
     *
     * @param differences empty if the object already has the values
     * @param apply returns the changed object, or empty if it no longer exists
     */
    public record Change<T>(List<Difference> differences, Supplier<Optional<T>> apply) {

        /**
         * Creates a change whose differences are the keys that would alter the definition.
         *
         * @param changesByKey for each edited key, how it changes a definition
         * @param apply changes the object with the given operator
         */
        public static <T, D> Change<T> of(
                D definition,
                Map<String, UnaryOperator<D>> changesByKey,
                Function<UnaryOperator<D>, Optional<T>> apply) {
            return new Change<>(
                    differences(definition, changesByKey), () -> apply.apply(before -> applyAll(changesByKey, before)));
        }

        /** The keys that would alter the definition. */
        public static <D> List<Difference> differences(D definition, Map<String, UnaryOperator<D>> changesByKey) {
            return changesByKey.entrySet().stream()
                    .filter(entry -> !entry.getValue().apply(definition).equals(definition))
                    .map(entry -> Difference.in(entry.getKey()))
                    .toList();
        }

        /** Applies the changes of all keys to a definition. */
        public static <D> D applyAll(Map<String, UnaryOperator<D>> changesByKey, D definition) {
            D result = definition;
            for (UnaryOperator<D> change : changesByKey.values()) {
                result = change.apply(result);
            }
            return result;
        }
    }

    public FileChanges changes() {
        return changes;
    }

    /**
     * Creates an object, or changes the existing one. Retries if it is created or deleted concurrently.
     *
     * @param create returns empty if the object already exists
     * @param change must leave everything that can fail to {@link Change#apply}, because it also compares
     * @param unavailable supplies the API's error in case every attempt fails
     */
    public <T> T reconcile(
            Declared declared,
            Supplier<Optional<T>> find,
            Supplier<Optional<T>> create,
            BiFunction<T, Edits, Change<T>> change,
            Supplier<? extends RuntimeException> unavailable) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<T> present = find.get();
            Optional<T> result = present.isEmpty() ? create.get() : change(declared, present.get(), change);
            if (result.isPresent()) {
                if (present.isEmpty()) {
                    reportCreated(declared);
                }
                return result.get();
            }
        }
        throw unavailable.get();
    }

    private <T> Optional<T> change(Declared declared, T present, BiFunction<T, Edits, Change<T>> changeFor) {
        if (!mayChange(declared)) {
            return Optional.of(present);
        }
        Change<T> change = changeFor.apply(present, changes.editsOf(declared));
        Optional<T> result = change.differences().isEmpty()
                ? Optional.of(present)
                : change.apply().get();
        result.ifPresent(after -> reportChanged(
                declared,
                change.differences(),
                all -> changeFor.apply(after, all).differences()));
        return result;
    }

    boolean mayChange(Declared declared) {
        return changeable == null || changeable.contains(declared.id());
    }

    void reportCreated(Declared declared) {
        created++;
        if (changeable != null) {
            changeable.add(declared.id());
        }
        info.accept("Created " + declared.title() + " (" + declared.location() + ")");
    }

    /**
     * @param applied empty if nothing has changed
     * @param remaining finds what some edits would still change
     */
    void reportChanged(Declared declared, List<Difference> applied, Function<Edits, List<Difference>> remaining) {
        if (applied.isEmpty()) {
            unchanged++;
        } else {
            changed++;
            info.accept("Changed " + declared.title() + ": " + join(applied, Difference::asChange) + " ("
                    + declared.location() + ")");
        }
        if (changes.isRecorded()) {
            List<Difference> drift = remaining.apply(Edits.all(declared));
            if (!drift.isEmpty()) {
                warnOfDifference(
                        declared.location(),
                        declared,
                        join(drift, Difference::asState) + ". The server keeps a value until it changes in the file");
            }
            changes.keptKeys(declared.id()).forEach((key, file) -> reportKept(key + " of " + declared.title(), file));
        }
    }

    private static String join(List<Difference> differences, Function<Difference, String> text) {
        return differences.stream().map(text).collect(Collectors.joining(", "));
    }

    /**
     * Warns that an object still differs from its declaration.
     *
     * @param how the difference, and how the user can resolve it
     */
    public void warnOfDifference(Location location, Declared declared, String how) {
        warning.accept(declared.title() + " differs from its declaration: " + how + " (" + location + ")");
    }

    /** Whether an object that the files have dropped may be removed. If another file declares it, logs that. */
    public boolean mayRemove(DeclarationId dropped, String title) {
        Optional<String> other = changes.otherFileOf(dropped);
        other.ifPresent(file -> reportKept(title, file));
        return other.isEmpty();
    }

    private void reportKept(String what, String otherFile) {
        warning.accept("Kept " + what + ", because " + otherFile + " declared it when a server last applied that file");
    }

    public void reportRemoved(String title) {
        removed++;
        info.accept("Removed " + title + ", which is no longer declared");
    }

    /**
     * Summarizes the counts in one line.
     *
     * @param files the names of the queue files
     */
    String summary(String files) {
        return "Applied " + files + ": " + created + " created, " + changed + " changed, " + unchanged + " unchanged"
                + (removed == 0 ? "" : ", " + removed + " removed");
    }
}
