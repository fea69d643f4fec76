package dev.polyqueue.cache;

import dev.polyqueue.testing.TrainedJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stands in for the {@code prepare} command, which a thin jar cannot run, and needs no training of its own. */
public final class PreparedCache {

    private PreparedCache() {}

    /** Makes the servers of a jar start from the {@link TrainedJar}. */
    public static void fill(Path directory, Path jar) throws IOException {
        UserCache cache = UserCache.open(directory).orElseThrow();
        CachedJar cached = new CachedJar(jar, cache);
        Path extracted = link(cache, cached.extractedEntry(), CachedJar.JAR, TrainedJar.jar());
        Files.createSymbolicLink(
                extracted.resolveSibling(TrainedJar.LIBRARIES), TrainedJar.jar().resolveSibling(TrainedJar.LIBRARIES));
        link(cache, cached.archiveEntry(extracted), CachedJar.ARCHIVE, TrainedJar.aotCache());
    }

    private static Path link(UserCache cache, String entry, String file, Path target) {
        return cache.findOrCreate(entry, directory -> Files.createSymbolicLink(directory.resolve(file), target))
                .orElseThrow()
                .resolve(file);
    }
}
