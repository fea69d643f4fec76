package dev.polyqueue.provisioning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds each file's record. A name settles that. A file without one may be an edit of the last file at its path, or
 * another application's. Where both are possible it gets a new record, and so removes nothing.
 */
final class RecordFinder {

    /** An MNS subscription keeps its ID when this value changes, although it is replaced. */
    static final String ENDPOINT = "Endpoint";

    private final List<LoadedFile> files;
    private final List<FileRecord> unclaimed;
    private final Occasion occasion;
    private final Predicate<DeclarationId> exists;
    private final Set<DeclarationId> declared;

    /**
     * @param records with the most recently applied file first
     * @param exists tells whether a subscription or trigger exists
     */
    RecordFinder(List<LoadedFile> files, List<FileRecord> records, Occasion occasion, Predicate<DeclarationId> exists) {
        this.files = files;
        this.unclaimed = new ArrayList<>(records);
        this.occasion = occasion;
        this.exists = exists;
        this.declared = files.stream().flatMap(LoadedFile::ids).collect(Collectors.toSet());
    }

    /**
     * A file and its record, which is empty if the file is new.
     *
     * @param outdated why the file must change nothing; null if it may
     */
    record Match(
            LoadedFile file, FileRecord previous, @Nullable String outdated) {}

    List<Match> matchAll() {
        List<Match> matches = new ArrayList<>();
        for (LoadedFile file : files) {
            FileRecord record = (file.origin().name() == null ? ofUnnamed(file) : ofNamed(file))
                    .orElseGet(() -> FileRecord.empty(file.origin().path()));
            unclaimed.removeIf(other -> other.id().equals(record.id()));
            matches.add(new Match(file, record, whyOutdated(file, record).orElse(null)));
        }
        return matches;
    }

    /** A file that has just been named takes over the record at its path, if that leaves nothing to remove. */
    private Optional<FileRecord> ofNamed(LoadedFile file) {
        return unclaimed.stream()
                .filter(record -> Objects.equals(record.name(), file.origin().name()))
                .findFirst()
                .or(() -> atPath(file)
                        .filter(record -> record.name() == null
                                && record.ids()
                                        .allMatch(
                                                id -> declared.contains(id) || (id.isRemovable() && !exists.test(id))))
                        .max(Comparator.comparingLong(record -> record.ids().count())))
                .or(() -> occasion.isStart() ? Optional.empty() : onlyTwin(file));
    }

    /** A server may have a sent file under any path, so the only unnamed record of the same version stands for it. */
    private Optional<FileRecord> onlyTwin(LoadedFile file) {
        List<FileRecord> twins = unclaimed.stream()
                .filter(record -> record.name() == null && record.isAtVersion(file.version()))
                .toList();
        return twins.size() == 1 ? Optional.of(twins.getFirst()) : Optional.empty();
    }

    private Optional<FileRecord> ofUnnamed(LoadedFile file) {
        // A server may still have the file from before it was named
        List<FileRecord> known = atPath(file)
                .filter(record -> record.hasHad(file.version()) && (record.name() == null || occasion.isStart()))
                .filter(record -> !record.isGuessed(file.version()) || !looksLikeAnotherApplication(file, record))
                .filter(record -> files.stream()
                        .noneMatch(other -> record.name() != null
                                && record.name().equals(other.origin().name())))
                .toList();
        Optional<FileRecord> current = known.stream()
                .filter(record -> record.isAtVersion(file.version()))
                .findFirst();
        if (current.isPresent()) {
            return current;
        }
        Optional<FileRecord> later = known.stream()
                .filter(record -> whyOutdated(file, record).isPresent())
                .findFirst();
        return later.isPresent() ? later.filter(record -> !mayBeItsPublisher(file, record)) : edited(file);
    }

    /**
     * Whether the record's "later version" only lacks things that the file has, among them a subscription. A lone start
     * takes a publisher's file for such an edit, and the subscriber must be able to come back.
     */
    private static boolean mayBeItsPublisher(LoadedFile file, FileRecord record) {
        return record.name() == null
                && !record.hasRetired(file.version())
                && file.ids().anyMatch(id -> id.isSubscription() && !record.has(id))
                && record.ids()
                        .allMatch(id -> file.declares(id)
                                ? file.valuesOf(id)
                                        .entrySet()
                                        .containsAll(record.valuesOf(id).entrySet())
                                : !id.isTrigger());
    }

    /** The records that were made where the file lies, latest first. */
    private Stream<FileRecord> atPath(LoadedFile file) {
        return unclaimed.stream()
                .filter(file::liesAt)
                .filter(record -> record.path().equals(file.origin().path())
                        || files.stream()
                                .noneMatch(other -> other.origin().path().equals(record.path())));
    }

    private Optional<String> whyOutdated(LoadedFile file, FileRecord record) {
        String version = file.version();
        if (!occasion.isStart() || !record.hasHad(version)) {
            return Optional.empty();
        }
        if (record.hasRetired(version)) {
            return Optional.of("apply or a rollout has replaced it with a later version");
        }
        if (record.isAtVersion(version)) {
            boolean isOverruled = record.name() == null && !record.hasSameDeclarations(file);
            return isOverruled && atPath(file).anyMatch(occasion::runs)
                    ? Optional.of("another server has started with other values at its path")
                    : Optional.empty();
        }
        if (file.origin().name() == null && record.name() != null) {
            return Optional.of("a later version has the name " + record.name());
        }
        if (record.isInherited()) {
            return Optional.of("a server of an earlier release has started with a later version");
        }
        List<String> later = record.versionsAfter(version);
        // Only a server that is alone goes back. Beside others, the one with the later version may just be restarting
        return occasion.runsAny(
                        record,
                        later.contains(record.version()) ? record.content().versions() : later)
                ? Optional.of("another server has started with a later version")
                : Optional.empty();
    }

    /** The record that the file is an edit of, unless another reading would remove something else. */
    private Optional<FileRecord> edited(LoadedFile file) {
        List<FileRecord> all =
                atPath(file).filter(record -> record.name() == null).toList();
        List<FileRecord> related = all.stream()
                .filter(record -> isRelated(file, record) && !isReplaced(record, all.getFirst()))
                .toList();
        return related.stream()
                .filter(record ->
                        related.stream().allMatch(other -> dropped(record).allMatch(other::has)))
                .filter(record -> !mayBeAnotherApplication(file, record))
                .findFirst()
                .or(() -> all.stream()
                        .filter(record -> record.ids().findAny().isEmpty())
                        .findFirst());
    }

    private boolean isRelated(LoadedFile file, FileRecord record) {
        return record.ids().anyMatch(id -> file.declarations().isEmpty() || declared.contains(id));
    }

    /** Whether somebody has deleted all that only an earlier record has, and so has said that it was an edit. */
    private boolean isReplaced(FileRecord record, FileRecord latest) {
        List<DeclarationId> own =
                record.ids().filter(id -> id.isRemovable() && !latest.has(id)).toList();
        return !own.isEmpty() && own.stream().noneMatch(exists);
    }

    private Stream<DeclarationId> dropped(FileRecord record) {
        return record.ids().filter(id -> id.isRemovable() && !declared.contains(id));
    }

    /** Whether the file would remove something, and the server cannot tell that this is meant. */
    private boolean mayBeAnotherApplication(LoadedFile file, FileRecord record) {
        if (looksLikeAnotherApplication(file, record)) {
            return true;
        }
        if (dropped(record).noneMatch(exists)) {
            return false;
        }
        // The path of a sent file proves nothing, and another directory's only if a trigger moves
        boolean isLocated = occasion.isStart()
                && (record.path().equals(file.origin().path())
                        || dropped(record).anyMatch(id -> isMoved(file, record, id)));
        return !isLocated || (!atRisk(file, record).isEmpty() && (record.isInherited() || occasion.runs(record)));
    }

    /** Whether the file would remove something, and differs from the record as two applications' files would. */
    private boolean looksLikeAnotherApplication(LoadedFile file, FileRecord record) {
        if (file.ids().anyMatch(id -> hasOtherEndpoint(file, record, id))) {
            return true;
        }
        List<DeclarationId> atRisk = atRisk(file, record);
        Set<DeclarationId> added = file.ids().filter(id -> !record.has(id)).collect(Collectors.toSet());
        Set<DeclarationId> extended = added.stream().map(DeclarationId::root).collect(Collectors.toSet());
        boolean hasOtherConsumer = atRisk.stream().anyMatch(id -> extended.contains(id.root()));
        boolean hasOtherObjects =
                !added.isEmpty() && record.ids().anyMatch(id -> !id.isChild() && !declared.contains(id));
        return hasOtherConsumer || (hasOtherObjects && !atRisk.isEmpty());
    }

    private List<DeclarationId> atRisk(LoadedFile file, FileRecord record) {
        return dropped(record).filter(id -> !isMoved(file, record, id)).toList();
    }

    /** Whether a dropped trigger's function is still declared, and gets a new trigger from the file. */
    private boolean isMoved(LoadedFile file, FileRecord record, DeclarationId dropped) {
        return dropped.isTrigger()
                && declared.contains(dropped.function())
                && file.ids()
                        .anyMatch(id -> id.isTrigger()
                                && !record.has(id)
                                && id.function().equals(dropped.function()));
    }

    private static boolean hasOtherEndpoint(LoadedFile file, FileRecord record, DeclarationId id) {
        String before = record.valuesOf(id).getOrDefault(ENDPOINT, FileChanges.UNKNOWN);
        return id.isSubscription()
                && !before.equals(FileChanges.UNKNOWN)
                && !before.equals(file.valuesOf(id).get(ENDPOINT));
    }
}
