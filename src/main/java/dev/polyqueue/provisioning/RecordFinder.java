package dev.polyqueue.provisioning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds each file's record: by its name, or else by its path. All unnamed files at a path share one, because an edit
 * cannot be told from another application's file.
 */
final class RecordFinder {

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
            LoadedFile file, FileRecord previous, @Nullable String outdated) {

        boolean isNamed() {
            return file.isNamed();
        }
    }

    List<Match> matchAll() {
        List<Match> matches = new ArrayList<>();
        for (LoadedFile file : files) {
            FileRecord record = (file.isNamed() ? ofNamed(file) : ofUnnamed(file))
                    .orElseGet(() -> FileRecord.of(file.origin().path(), Map.of()));
            unclaimed.removeIf(other -> other.id().equals(record.id()));
            matches.add(new Match(file, record, whyOutdated(file, record).orElse(null)));
        }
        return matches;
    }

    private Optional<FileRecord> ofNamed(LoadedFile file) {
        return unclaimed.stream()
                .filter(record -> Objects.equals(record.name(), file.origin().name()))
                .findFirst()
                .or(() -> atPath(file)
                        .filter(record -> mayTakeOver(file, record))
                        .max(Comparator.comparingLong(record -> record.ids().count())))
                .or(() -> occasion.isStart() ? Optional.empty() : onlyTwin(file))
                .map(record -> record.forNamed(file.version()));
    }

    /**
     * A file that has just been named takes over an unnamed record if that gives it nothing to remove. An earlier
     * version does not, because the later one may be another application's.
     */
    private boolean mayTakeOver(LoadedFile file, FileRecord record) {
        return record.name() == null
                && (record.isAtVersion(file.version()) || !record.hasHad(file.version()))
                && record.ids()
                        .allMatch(id ->
                                declared.contains(id) || record.isLeft(id) || (id.isRemovable() && !exists.test(id)));
    }

    /** A server may have a sent file under any path, so the only unnamed record of the same version stands for it. */
    private Optional<FileRecord> onlyTwin(LoadedFile file) {
        List<FileRecord> twins = unclaimed.stream()
                .filter(record -> record.name() == null && record.isAtVersion(file.version()))
                .toList();
        return twins.size() == 1 ? Optional.of(twins.getFirst()) : Optional.empty();
    }

    /** A path has several records if one has been named since, or if an earlier release has written them. */
    private Optional<FileRecord> ofUnnamed(LoadedFile file) {
        return atPath(file)
                .filter(record -> record.name() == null || isFromBeforeItsName(file, record))
                .max(Comparator.comparing((FileRecord record) -> record.isAtVersion(file.version()))
                        .thenComparing(record -> record.hasHad(file.version()))
                        .thenComparingLong(
                                record -> file.ids().filter(record::has).count()));
    }

    private boolean isFromBeforeItsName(LoadedFile file, FileRecord record) {
        return occasion.isStart()
                && record.hasHad(file.version())
                && files.stream()
                        .noneMatch(other ->
                                Objects.equals(record.name(), other.origin().name()));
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
            return Optional.empty();
        }
        if (!file.isNamed() && record.name() != null) {
            return Optional.of("a later version has the name " + record.name());
        }
        List<String> later = record.versionsAfter(version);
        // Only a server that is alone goes back. Beside others, the one with the later version may just be restarting
        return occasion.runsAny(
                        record,
                        later.contains(record.version()) ? record.content().versions() : later)
                ? Optional.of("another server has started with a later version")
                : Optional.empty();
    }
}
