package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.Edits.Basis;
import dev.polyqueue.provisioning.FileRecord.Content;
import dev.polyqueue.provisioning.RecordFinder.Match;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares some files with their records. Only what these files once declared can be reset or removed, and only if no
 * other recorded file declares it: one that another server loads, or an optional one that is missing. A file without a
 * name resets nothing, and removes only the triggers of a declared function.
 */
public final class FileChanges {

    /** For files that tests send. They have no records, so all their values are set, and nothing is removed. */
    static final FileChanges UNRECORDED = new FileChanges(
            new GivenFiles(List.of(), List.of(), List.of()),
            List.of(),
            List.of(),
            Occasion.COMMAND,
            _ -> false,
            _ -> false,
            (_, _) -> false);

    /** Stands for a value that an unfinished run may have changed. It equals no digest. */
    private static final String UNKNOWN = "";

    private static final int MAX_LEFT = 10_000;

    private final Occasion occasion;
    private final List<Declared> declared;
    private final Predicate<DeclarationId> exists;
    private final Predicate<Queue> hasMessages;
    private final BiPredicate<Queue, QueueDefinition> losesArchived;
    private final Function<String, Source> sourceOf;
    private final List<Match> all;

    /** Those that are not outdated. */
    private final List<Match> files;

    private final List<FileRecord> others;

    /** The unnamed others at a file's path, by ID. Each may be its earlier version's, or another application's. */
    private final Map<UUID, LoadedFile> doubtful = new HashMap<>();

    private final Map<DeclarationId, LoadedFile> leftovers = new LinkedHashMap<>();
    private final Set<UUID> superseded = new HashSet<>();
    private final boolean isOptionalFileGone;

    /** The files with which a start returns to an earlier version, although nobody may have decided that. */
    private final List<LoadedFile> returned;

    /** The records whose other versions no start may return to, even when the servers with this one are down. */
    private final Set<UUID> retiring;

    private final List<FileRecord> overruled;

    /**
     * @param records with the most recently applied file first
     * @param exists tells whether a subscription or trigger exists
     * @param losesArchived tells whether a definition would delete a queue's archived messages earlier
     */
    FileChanges(
            GivenFiles given,
            List<Declared> declared,
            List<FileRecord> records,
            Occasion occasion,
            Predicate<DeclarationId> exists,
            Predicate<Queue> hasMessages,
            BiPredicate<Queue, QueueDefinition> losesArchived) {
        this.occasion = occasion;
        this.declared = declared;
        this.exists = exists;
        this.hasMessages = hasMessages;
        this.losesArchived = losesArchived;
        this.sourceOf = given.sourceFinder();
        this.all = new RecordFinder(LoadedFile.allOf(given, declared), records, occasion, exists).matchAll();
        this.files = all.stream().filter(match -> match.outdated() == null).toList();
        Set<UUID> own = files.stream().map(match -> match.previous().id()).collect(Collectors.toSet());
        this.others =
                records.stream().filter(record -> !own.contains(record.id())).toList();
        List<String> missing = given.missing().stream().map(Source::absolute).toList();
        this.isOptionalFileGone = others.stream().anyMatch(record -> missing.contains(record.path()));
        findLeftovers();
        this.returned = files.stream()
                .filter(match -> occasion.isStart()
                        && match.previous().hasHad(match.file().version())
                        && differs(match))
                .map(Match::file)
                .toList();
        this.retiring = files.stream()
                .filter(match -> !occasion.isStart() || isRollout(match))
                .map(match -> match.previous().id())
                .collect(Collectors.toSet());
        this.overruled = others.stream()
                .filter(this::isOverruled)
                .map(FileRecord::retired)
                .toList();
    }

    private boolean isRollout(Match match) {
        FileRecord record = match.previous();
        return !record.isAtVersion(match.file().version())
                && occasion.runsAny(record, record.content().versions());
    }

    /** A doubtful record counts as another file's only while a subscription or trigger exists that it alone has. */
    private void findLeftovers() {
        for (FileRecord record : others) {
            if (record.name() == null
                    && all.stream().noneMatch(match -> match.previous().id().equals(record.id()))) {
                files.stream()
                        .map(Match::file)
                        .filter(file -> file.liesAt(record))
                        .findFirst()
                        .ifPresent(file -> doubtful.put(record.id(), file));
            }
        }
        List<FileRecord> certain = others.stream()
                .filter(record -> !doubtful.containsKey(record.id()))
                .toList();
        for (FileRecord record : others) {
            LoadedFile file = doubtful.get(record.id());
            if (file == null) {
                continue;
            }
            List<DeclarationId> left = record.ids()
                    .filter(id -> id.isRemovable() && !isDeclared(id))
                    .filter(id -> certain.stream().noneMatch(other -> other.has(id)))
                    .filter(exists)
                    .toList();
            if (left.stream().allMatch(id -> previous().anyMatch(mine -> mine.has(id)))) {
                superseded.add(record.id());
            } else {
                left.forEach(id -> leftovers.putIfAbsent(id, file));
            }
        }
        settled()
                .forEach(match -> match.previous()
                        .ids()
                        .filter(id -> isSpared(match, id) && namedOthers().noneMatch(other -> other.has(id)))
                        .forEach(id -> leftovers.putIfAbsent(id, match.file())));
    }

    /** Whether a subscription or trigger stays because the file that dropped it had no name. */
    private boolean isSpared(Match match, DeclarationId id) {
        return id.isRemovable() && !isDeclared(id) && !mayRemove(match, id) && exists.test(id);
    }

    private boolean mayRemove(Match match, DeclarationId id) {
        return match.isNamed() ? !match.previous().isLeft(id) : id.isTrigger() && isDeclared(id.function());
    }

    /** A doubtful record's file counts as an earlier version once a named file replaces its trigger or value. */
    private boolean isOverruled(FileRecord record) {
        LoadedFile file = doubtful.get(record.id());
        if (file == null || !file.isNamed()) {
            return false;
        }
        return record.ids()
                        .anyMatch(id ->
                                !isDeclared(id) && successorsOf(id).findAny().isPresent())
                || declared.stream()
                        .filter(each -> record.declares(each.id()) && !isOutdated(each.location()))
                        .anyMatch(each ->
                                record.valuesOf(each.id()).keySet().stream().anyMatch(editsOf(each)::touches));
    }

    /** The triggers that these files would create for the queue or the function of another one. */
    Stream<Declared> successorsOf(DeclarationId old) {
        return (old.isTrigger() ? declared.stream() : Stream.<Declared>empty())
                .filter(each -> each.id().isTrigger() && !isOutdated(each.location()))
                .filter(each -> each.id().root().equals(old.root())
                        || each.id().function().equals(old.function()))
                .filter(each -> !exists.test(each.id()));
    }

    private Stream<FileRecord> namedOthers() {
        return others.stream().filter(record -> record.name() != null);
    }

    /** The other records that protect what they declare. */
    private Stream<FileRecord> owners() {
        return others.stream().filter(record -> !superseded.contains(record.id()));
    }

    private boolean isDeclared(DeclarationId id) {
        return all.stream().anyMatch(match -> match.file().declares(id));
    }

    /** Each file with its record, including the outdated ones. */
    List<Match> matches() {
        return all;
    }

    /** The existing subscriptions and triggers that an unnamed file declared at one of these files' paths. */
    Map<DeclarationId, LoadedFile> leftovers() {
        return leftovers;
    }

    /** The existing triggers that these files don't declare, and that stay only because an unnamed file has them. */
    Stream<DeclarationId> doubtfulTriggers() {
        // A start knows where its files lie, but a sent file may be the later version of one at any path
        Stream<DeclarationId> elsewhere = occasion.isStart()
                ? Stream.empty()
                : dropped(DeclarationId.TRIGGERS).stream()
                        .filter(id -> owners().anyMatch(record -> record.name() == null && record.declares(id)))
                        .filter(exists);
        return Stream.concat(leftovers.keySet().stream().filter(DeclarationId::isTrigger), elsewhere)
                .distinct();
    }

    /** Whether one of these files would remove a trigger if it declared the trigger's function. */
    boolean couldReplace(DeclarationId trigger) {
        return settled().anyMatch(match -> !match.isNamed() && match.previous().has(trigger))
                && others.stream().noneMatch(record -> record.has(trigger));
    }

    /** Whether a location is in a file that must change nothing. */
    boolean isOutdated(Location location) {
        return files.size() < all.size()
                && all.stream()
                        .anyMatch(match -> match.outdated() != null
                                && match.file().origin().equals(sourceOf.apply(location.file())));
    }

    /**
     * Whether a file waits for an optional one to return, like a template whose imports have become stand-ins: nobody
     * has edited it, and yet it declares other things. Nothing that it declared is removed, and its record stays that
     * of an unfinished run.
     */
    private boolean isWaiting(Match match) {
        return isOptionalFileGone
                && match.file().source().equals(match.previous().content().source())
                && !match.previous().isAtVersion(match.file().version());
    }

    List<Source> waitingFiles() {
        return files.stream()
                .filter(this::isWaiting)
                .map(match -> match.file().origin())
                .toList();
    }

    private Stream<Match> settled() {
        return files.stream().filter(match -> !isWaiting(match));
    }

    boolean isRecorded() {
        return !all.isEmpty();
    }

    /** What has changed in a declaration, even if it has moved from one file to another. */
    public Edits editsOf(Declared declared) {
        if (!isRecorded()) {
            return Edits.of(declared.values().keySet(), Set.of(), Basis.NOTHING);
        }
        DeclarationId id = declared.id();
        boolean isFirst = isFirst(id);
        List<FileRecord> known = isFirst
                ? others.stream().filter(record -> record.declares(id)).limit(1).toList()
                : previous().toList();
        Set<String> changed = new HashSet<>();
        declared.values().forEach((key, value) -> {
            String digest = DeclaredValues.digest(value);
            if (known.stream()
                    .noneMatch(record -> digest.equals(record.valuesOf(id).get(key)))) {
                changed.add(key);
            }
        });
        Set<String> removed = droppedKeys(id);
        removed.removeAll(keptKeys(id).keySet());
        boolean hasReturned = returned.stream().anyMatch(file -> file.declares(id));
        boolean isOwn = previous().anyMatch(record -> record.declares(id) && !record.isLeft(id));
        Basis basis = known.isEmpty() ? Basis.NOTHING : isOwn ? Basis.OWN_FILE : Basis.OTHER;
        boolean isUnnamed = sourceOf.apply(declared.location().file()).name() == null;
        boolean isUndecided = isUnnamed || !isOwn || hasReturned;
        return new Edits(
                changed,
                removed,
                basis,
                isUnnamed,
                isUndecided ? hasMessages : _ -> false,
                isUndecided || removed.contains(ArchivePeriod.KEY) ? losesArchived : (_, _) -> false);
    }

    private boolean isFirst(DeclarationId id) {
        return previous().noneMatch(record -> record.declares(id));
    }

    private Set<String> droppedKeys(DeclarationId id) {
        return undeclaredKeys(
                id,
                settled()
                        .filter(match -> match.isNamed() && !match.previous().isLeft(id))
                        .map(match -> match.previous().valuesOf(id)));
    }

    /** The keys that files without a name have dropped from a declaration, and that no named file has. */
    Set<String> leftKeys(DeclarationId id) {
        Set<String> keys = undeclaredKeys(
                id,
                settled()
                        .filter(match -> !match.isNamed())
                        .map(match -> match.previous().allValuesOf(id)));
        keys.removeIf(key -> namedOthers().anyMatch(other -> other.valuesOf(id).containsKey(key)));
        return keys;
    }

    private Set<String> undeclaredKeys(DeclarationId id, Stream<Map<String, String>> values) {
        Set<String> keys = new TreeSet<>();
        values.forEach(each -> keys.addAll(each.keySet()));
        all.forEach(match -> keys.removeAll(match.file().valuesOf(id).keySet()));
        return keys;
    }

    /** The keys that these files have dropped from a declaration, each with another file that has it. */
    Map<String, String> keptKeys(DeclarationId id) {
        Map<String, String> kept = new TreeMap<>();
        for (String key : droppedKeys(id)) {
            owners().filter(record -> record.valuesOf(id).containsKey(key))
                    .forEach(record -> kept.putIfAbsent(key, record.label()));
        }
        return kept;
    }

    /** The subscriptions or triggers of objects of this kind that the files have dropped, and may remove. */
    public List<DeclarationId> dropped(String kind) {
        return settled()
                .flatMap(match -> match.previous().ids().filter(id -> mayRemove(match, id)))
                .filter(id -> id.isOf(kind) && id.isRemovable() && !isDeclared(id))
                .distinct()
                .toList();
    }

    /** The queues, topics, consumer groups and functions that the files have dropped, and that no other file has. */
    public List<DeclarationId> abandoned() {
        return settled()
                .flatMap(match ->
                        match.previous().ids().filter(id -> !match.previous().isLeft(id)))
                .filter(id ->
                        !id.isRemovable() && !isDeclared(id) && otherFileOf(id).isEmpty())
                .distinct()
                .sorted(Comparator.comparing(DeclarationId::text))
                .toList();
    }

    boolean isAtStart() {
        return occasion.isStart();
    }

    /** Another file that declares an object. */
    Optional<String> otherFileOf(DeclarationId id) {
        return owners().filter(record -> record.declares(id))
                .map(FileRecord::label)
                .findFirst();
    }

    /**
     * The records to store before anything is applied. If the run then fails, the next one finishes or undoes its work,
     * whichever version of the files it has.
     */
    List<FileRecord> recordsBefore() {
        return files.stream()
                .filter(FileChanges::differs)
                .map(this::recordBefore)
                .toList();
    }

    private static boolean differs(Match match) {
        return !match.previous().content().declarations().equals(match.file().declarations());
    }

    private FileRecord recordBefore(Match match) {
        FileRecord previous = match.previous();
        Map<String, Map<String, String>> declarations =
                new TreeMap<>(previous.content().declarations());
        Set<String> announced = new TreeSet<>(previous.content().announced());
        match.file().declarations().forEach((text, wanted) -> {
            DeclarationId id = new DeclarationId(text);
            if (isFirst(id)) {
                announced.add(text);
            } else {
                Map<String, String> values = new HashMap<>(previous.valuesOf(id));
                wanted.keySet().forEach(key -> values.putIfAbsent(key, UNKNOWN));
                values.replaceAll((key, digest) -> digest.equals(wanted.get(key)) ? digest : UNKNOWN);
                declarations.put(text, values);
            }
        });
        return record(match, previous.unfinished(declarations, announced));
    }

    /** The other records to revise once everything is applied. */
    List<FileRecord> overruled() {
        return overruled;
    }

    /** The records to store once everything is applied. */
    List<FileRecord> recordsAfter() {
        return settled()
                .filter(match -> match.isNamed()
                        || !match.file().declarations().isEmpty()
                        || !match.previous().version().isEmpty()
                        || match.previous().ids().findAny().isPresent())
                .flatMap(this::recordsAfter)
                .toList();
    }

    /** What was left may be another application's, so a file that has just been named puts it in a separate record. */
    private Stream<FileRecord> recordsAfter(Match match) {
        FileRecord previous = match.previous();
        Content content = previous.finished(
                match.file(), match.isNamed() ? Map.of() : leftBy(match), retiring.contains(previous.id()));
        FileRecord own = record(match, content);
        Map<String, Map<String, String>> apart = match.isNamed() ? previous.leftObjects() : Map.of();
        return apart.isEmpty() ? Stream.of(own) : Stream.of(own, FileRecord.of(own.path(), apart));
    }

    /** The objects and values that a file without a name leaves, for later starts to report. The latest are first. */
    private Map<String, Map<String, String>> leftBy(Match match) {
        Map<String, Map<String, String>> left = new LinkedHashMap<>();
        for (DeclarationId id : match.previous().ids().toList()) {
            Map<String, String> values = match.previous().allValuesOf(id);
            values.keySet().retainAll(undeclaredKeys(id, Stream.of(values)));
            boolean stays = id.isRemovable() && !isDeclared(id) ? isSpared(match, id) : !values.isEmpty();
            if (stays && left.size() < MAX_LEFT) {
                left.put(id.text(), values);
            }
        }
        return left;
    }

    /** A record keeps its name, and only a server moves it to another path. */
    private FileRecord record(Match match, Content content) {
        FileRecord previous = match.previous();
        Source origin = match.file().origin();
        return new FileRecord(
                previous.id(),
                origin.name() == null ? previous.name() : origin.name(),
                occasion.isStart() ? origin.path() : previous.path(),
                content);
    }

    private Stream<FileRecord> previous() {
        return files.stream().map(Match::previous);
    }
}
