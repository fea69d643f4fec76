package dev.polyqueue.platform.postgres;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Packs and unpacks the tar archives of the bundled programs and the cluster template. */
final class TarArchives {

    private static final int EXECUTABLE = 0111;

    private TarArchives() {}

    /**
     * Unpacks directories, files and symbolic links into an empty directory.
     *
     * @throws IOException on an I/O error, any other kind of entry, or a name or link that points outside the directory
     */
    static void unpack(InputStream archive, Path directory) throws IOException {
        Path target = directory.toRealPath();
        Map<Path, Path> links = new LinkedHashMap<>();
        Map<Long, List<Path>> executablesBySize = new HashMap<>();
        TarArchiveInputStream tar = new TarArchiveInputStream(archive);
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            Path path = inside(target, target.resolve(entry.getName()).normalize());
            if (entry.isDirectory()) {
                Directories.create(path);
            } else if (entry.isSymbolicLink()) {
                links.put(path, Path.of(entry.getLinkName()));
            } else if (isRegularFile(entry)) {
                createParent(path);
                Files.copy(tar, path);
                boolean executable = (entry.getMode() & EXECUTABLE) != 0;
                if (executable) { // never a cluster's files, which change
                    linkIfDuplicate(path, executablesBySize.computeIfAbsent(entry.getSize(), _ -> new ArrayList<>()));
                }
                // Set explicitly: under a strict umask, PostgreSQL could not read the files if it runs as another user
                Directories.setPermissions(path, executable ? "rwxr-xr-x" : "rw-r--r--");
            } else {
                throw new IOException("unexpected kind of tar entry for " + entry.getName());
            }
        }
        createLinks(links, target);
    }

    /** Writes the directories and files below a directory, without their owners and permissions. */
    static void pack(Path directory, OutputStream archive) throws IOException {
        TarArchiveOutputStream tar = new TarArchiveOutputStream(archive);
        for (Path path : Directories.list(directory)) {
            String name = "./" + directory.relativize(path).toString().replace(File.separatorChar, '/');
            if (Files.isRegularFile(path)) {
                TarArchiveEntry entry = new TarArchiveEntry(name);
                entry.setSize(Files.size(path));
                tar.putArchiveEntry(entry);
                Files.copy(path, tar);
                tar.closeArchiveEntry();
            } else if (!path.equals(directory)) {
                tar.putArchiveEntry(new TarArchiveEntry(name + "/"));
                tar.closeArchiveEntry();
            }
        }
        tar.finish();
    }

    /** The macOS archive has a full copy of each library for each of its names, which doubles its size. */
    private static void linkIfDuplicate(Path file, List<Path> originals) throws IOException {
        for (Path original : originals) {
            if (Files.mismatch(original, file) < 0) {
                Files.delete(file);
                try {
                    Files.createLink(file, original);
                } catch (IOException | UnsupportedOperationException _) {
                    Files.copy(original, file);
                }
                return;
            }
        }
        originals.add(file);
    }

    /** Symbolic links are created last, so that no file is written through a link. */
    private static void createLinks(Map<Path, Path> links, Path target) throws IOException {
        for (Path link : links.keySet()) {
            createParent(link); // before any link exists, for the same reason
        }
        for (Map.Entry<Path, Path> link : links.entrySet()) {
            Files.createSymbolicLink(link.getKey(), link.getValue());
        }
        for (Path link : links.keySet()) {
            inside(target, link.toRealPath());
        }
    }

    private static boolean isRegularFile(TarArchiveEntry entry) {
        return entry.getLinkFlag() == TarArchiveEntry.LF_NORMAL || entry.getLinkFlag() == TarArchiveEntry.LF_OLDNORM;
    }

    private static void createParent(Path path) throws IOException {
        Path parent = path.getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            Directories.create(parent);
        }
    }

    private static Path inside(Path target, Path path) throws IOException {
        if (!path.startsWith(target)) {
            throw new IOException("the archive points outside the target directory, to " + path);
        }
        return path;
    }
}
