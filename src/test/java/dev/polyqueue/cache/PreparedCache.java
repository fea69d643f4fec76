package dev.polyqueue.cache;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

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
        // With a link, Java would know each library under two URLs, and refuse those with sealed packages
        Path extracted = cache.findOrCreate(
                        cached.extractedEntry(),
                        entry -> Files.copy(TrainedJar.jar(), entry.resolve(CachedJar.JAR), COPY_ATTRIBUTES))
                .orElseThrow()
                .resolve(CachedJar.JAR);
        Files.createSymbolicLink(
                extracted.resolveSibling(TrainedJar.LIBRARIES), TrainedJar.jar().resolveSibling(TrainedJar.LIBRARIES));
        cache.findOrCreate(
                        cached.archiveEntry(extracted),
                        entry -> Files.createSymbolicLink(entry.resolve(CachedJar.ARCHIVE), TrainedJar.aotCache()))
                .orElseThrow();
    }
}
