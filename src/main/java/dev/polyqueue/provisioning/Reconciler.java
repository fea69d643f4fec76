package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.Step.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates missing objects and applies the files' changes to the others, and reports each {@link Step}. For a plan, it
 * only reports.
 */
public final class Reconciler {

    private static final int MAX_ATTEMPTS = 5;

    private final FileChanges changes;
    private final boolean isPlan;
    private final Consumer<Step> listener;

    /** The objects that may be changed, namely those that this instance has created; null for all objects. */
    private @Nullable Set<DeclarationId> changeable;

    private final Set<DeclarationId> abandoned;
    private int unchanged;

    Reconciler(FileChanges changes, boolean isPlan, Consumer<Step> listener) {
        this.changes = changes;
        this.isPlan = isPlan;
        this.listener = listener;
        this.abandoned = new LinkedHashSet<>(changes.abandoned());
    }

    /** Returns a reconciler that does not change objects that already existed. */
    static Reconciler creatingOnly(Consumer<Step> listener) {
        Reconciler reconciler = new Reconciler(FileChanges.UNRECORDED, false, listener);
        reconciler.changeable = new HashSet<>();
        return reconciler;
    }

    /**
     * The change that applies some edits to an object.
     *
     * @param differences empty if the object already has the values
     * @param apply returns the changed object, or empty if it no longer exists
     * @param loss tells how it can lose the object's messages. It may count them, so only a plan asks
     */
    public record Change<T>(
            List<Difference> differences, Supplier<Optional<T>> apply, Supplier<@Nullable String> loss) {

        public Change(List<Difference> differences, Supplier<Optional<T>> apply) {
            this(differences, apply, () -> null);
        }

        /**
         * Creates a change whose differences are the keys that would alter the definition.
         *
         * @param changesByKey for each edited key, how it changes a definition
         * @param valueOf reads a key's value from a definition, without secrets
         * @param apply changes the object with the given operator
         */
        public static <T, D> Change<T> of(
                D definition,
                Map<String, UnaryOperator<D>> changesByKey,
                BiFunction<D, String, @Nullable Object> valueOf,
                Function<UnaryOperator<D>, Optional<T>> apply) {
            return new Change<>(
                    differences(definition, changesByKey, valueOf),
                    () -> apply.apply(before -> applyAll(changesByKey, before)));
        }

        /** The keys that would alter the definition. The parameters are those of {@link #of}. */
        public static <D> List<Difference> differences(
                D definition,
                Map<String, UnaryOperator<D>> changesByKey,
                BiFunction<D, String, @Nullable Object> valueOf) {
            List<Difference> differences = new ArrayList<>();
            changesByKey.forEach((key, change) -> {
                D after = change.apply(definition);
                if (!after.equals(definition)) {
                    differences.add(Difference.between(key, valueOf.apply(definition, key), valueOf.apply(after, key)));
                }
            });
            return differences;
        }

        /** Applies the changes of all keys to a definition. */
        public static <D> D applyAll(Map<String, UnaryOperator<D>> changesByKey, D definition) {
            D result = definition;
            for (UnaryOperator<D> change : changesByKey.values()) {
                result = change.apply(result);
            }
            return result;
        }

        /** Adds the loss that a key's change brings. */
        public Change<T> losing(String key, Supplier<@Nullable String> how) {
            return has(key) ? new Change<>(differences, apply, () -> both(loss.get(), how.get())) : this;
        }

        private static @Nullable String both(@Nullable String first, @Nullable String second) {
            return first == null ? second : second == null ? first : first + "; " + second;
        }

        private boolean has(String key) {
            return differences.stream().anyMatch(difference -> difference.key().equals(key));
        }
    }

    public FileChanges changes() {
        return changes;
    }

    /** Whether nothing must be changed. */
    public boolean isPlan() {
        return isPlan;
    }

    /** Whether a declaration is in an outdated file, and so has no effect. */
    public boolean skips(Declared declared) {
        return changes.isOutdated(declared.location());
    }

    /**
     * Creates an object, or changes the existing one. Retries if it is created or deleted concurrently.
     *
     * @param create returns empty if the object already exists
     * @param change must leave everything that can fail to {@link Change#apply}, because it also compares
     * @param unavailable supplies the API's error in case every attempt fails
     * @return the object as it is now. It can be missing only in a plan, or if the declaration is skipped
     */
    public <T> Optional<T> reconcile(
            Declared declared,
            Supplier<Optional<T>> find,
            Supplier<Optional<T>> create,
            BiFunction<T, Edits, Change<T>> change,
            Supplier<? extends RuntimeException> unavailable) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<T> present = find.get();
            if (skips(declared)) {
                return present;
            }
            Optional<T> result = present.isPresent()
                    ? change(declared, present.get(), change)
                    : isPlan ? Optional.empty() : create.get();
            if (result.isPresent() || isPlan) {
                if (present.isEmpty()) {
                    reportCreated(declared);
                }
                return result;
            }
        }
        throw unavailable.get();
    }

    private <T> Optional<T> change(Declared declared, T present, BiFunction<T, Edits, Change<T>> changeFor) {
        if (!mayChange(declared)) {
            return Optional.of(present);
        }
        Change<T> change = changeFor.apply(present, changes.editsOf(declared));
        Optional<T> result = change.differences().isEmpty() || isPlan
                ? Optional.of(present)
                : change.apply().get();
        result.ifPresent(after -> reportChanged(
                declared,
                change.differences(),
                isPlan ? change.loss().get() : null,
                all -> changeFor.apply(after, all).differences().stream()
                        .filter(difference -> !isPlan || !change.has(difference.key()))
                        .toList()));
        return result;
    }

    boolean mayChange(Declared declared) {
        return changeable == null || changeable.contains(declared.id());
    }

    void reportCreated(Declared declared) {
        if (changeable != null) {
            changeable.add(declared.id());
        }
        listener.accept(Step.of(Action.CREATE, declared, List.of()));
    }

    /**
     * @param applied empty if nothing has changed
     * @param remaining finds what some edits would still change
     */
    void reportChanged(
            Declared declared,
            List<Difference> applied,
            @Nullable String loss,
            Function<Edits, List<Difference>> remaining) {
        if (applied.isEmpty()) {
            unchanged++;
        } else {
            String losses = Stream.concat(
                            Stream.ofNullable(loss),
                            applied.stream().flatMap(difference -> Losses.of(declared.id(), difference).stream()))
                    .distinct()
                    .collect(Collectors.joining("; "));
            listener.accept(
                    Step.of(Action.CHANGE, declared, applied).losing(isPlan && !losses.isEmpty() ? losses : null));
        }
        if (changes.isRecorded()) {
            reportRemaining(declared, remaining);
            changes.keptKeys(declared.id()).forEach((key, file) -> reportKept(key + " of " + declared.title(), file));
        }
    }

    private void reportRemaining(Declared declared, Function<Edits, List<Difference>> remaining) {
        List<Difference> drift = remaining.apply(Edits.all(declared));
        if (!drift.isEmpty()) {
            Step keep = Step.of(Action.KEEP, declared, drift);
            listener.accept(
                    drift.stream().anyMatch(Losses::isPeriod)
                                    && changes.editsOf(declared).isUnnamed()
                            ? keep.noting("To let an edit shorten a period that holds messages, " + Edits.ADD_A_NAME)
                            : keep);
        }
        Set<String> left = changes.leftKeys(declared.id());
        String keys = left.isEmpty()
                ? ""
                : remaining.apply(Edits.of(Set.of(), left, Edits.Basis.OTHER)).stream()
                        .map(Difference::key)
                        .collect(Collectors.joining(", "));
        if (!keys.isEmpty()) {
            listener.accept(Step.leftByUnnamed(
                    keys + " of " + declared.title(), declared.location().file(), "reset it", false));
        }
    }

    /**
     * Reports that an object cannot take a declared value. A start goes on, but {@code apply} is refused.
     *
     * @param how the difference, and how the user can resolve it
     */
    public void reportImpossible(Location location, Declared declared, String how) {
        report(Action.IMPOSSIBLE, location, declared, how);
    }

    /** Reports that an object differs from its declaration because somebody has changed it. */
    public void reportChangedByHand(Declared declared, String how) {
        report(Action.KEEP, declared.location(), declared, how);
    }

    private void report(Action action, Location location, Declared declared, String how) {
        if (!skips(declared)) {
            listener.accept(new Step(action, declared.title(), location.toString(), List.of(), how, null));
        }
    }

    /** Whether an object that the files have dropped may be removed. If another file declares it, reports that. */
    public boolean mayRemove(DeclarationId dropped, String title) {
        if (changes.leftovers().containsKey(dropped)) {
            return false; // reported with the other leftovers
        }
        Optional<String> other = changes.otherFileOf(dropped);
        other.ifPresent(file -> reportKept(title, file));
        return other.isEmpty();
    }

    private void reportKept(String what, String otherFile) {
        listener.accept(Step.leave(
                what, "Kept " + what + ", because " + otherFile + " declared it when a server last applied that file"));
    }

    /** The objects that the files have dropped, and that {@linkplain #keep no other declaration has taken over}. */
    public Set<DeclarationId> abandoned() {
        return Collections.unmodifiableSet(abandoned);
    }

    /** Says that a declaration has found the object that had this ID, as after somebody renamed it by hand. */
    public void keep(DeclarationId id) {
        abandoned.remove(id);
    }

    /**
     * Reports that an object stays although the files have dropped it. The files' records then forget it, so a start
     * only logs this, instead of counting it as undone.
     *
     * @param consequence continues "stays"
     */
    public void reportAbandoned(String title, String consequence) {
        Step step = Step.leave(
                title,
                title + " is no longer declared, but stays" + consequence + ". If nothing needs it, delete it by hand");
        if (!changes.isAtStart()) {
            listener.accept(step);
        } else if (!isPlan) {
            FileApplier.logStep(step);
        }
    }

    /** @param loss null if it loses no messages */
    public void reportRemoved(String title, @Nullable String loss) {
        listener.accept(new Step(Action.REMOVE, title, null, List.of(), null, loss));
    }

    /** Reports that a subscription makes way for a new one. */
    void reportReplaced(String title, @Nullable String loss) {
        listener.accept(new Step(Action.REMOVE, title, null, List.of(), "a new one replaces it", loss));
    }

    /** How many of the declared objects have stayed as they were. */
    int unchanged() {
        return unchanged;
    }
}
