package dev.polyqueue.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.polyqueue.testing.Slow;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need privileges")
@Slow
class TarArchivesIT {

    @TempDir
    Path outside;

    @Test
    void filesKeepTheirExecutableBitAndLinksKeepTheirTargets() throws IOException {
        TarArchiveEntry program = new TarArchiveEntry("bin/postgres");
        program.setMode(0700);

        Path target = unpack(link("lib/libpq.so", "libpq.so.5"), new TarArchiveEntry("lib/libpq.so.5"), program);

        assertThat(target.resolve("bin/postgres")).isExecutable();
        assertThat(Files.isExecutable(target.resolve("lib/libpq.so.5"))).isFalse();
        assertThat(Files.readSymbolicLink(target.resolve("lib/libpq.so"))).hasToString("libpq.so.5");
    }

    @Test
    void identicalExecutablesShareTheirSpaceButDataFilesDoNot() throws IOException {
        Path target = unpack(
                file("a.dylib", 0755),
                file("b.1.dylib", 0755),
                file("b.dylib", 0755),
                file("b1", 0644),
                file("b2", 0644));

        assertThat(target.resolve("b.dylib")).hasContent("b").isExecutable();
        assertThat(Files.isSameFile(target.resolve("b.dylib"), target.resolve("b.1.dylib")))
                .isTrue();
        Files.writeString(target.resolve("b1"), "changed");
        assertThat(target.resolve("b2")).hasContent("b");
    }

    @Test
    void aNameOutsideTheTargetIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> unpack(new TarArchiveEntry("../escaped")))
                .withMessageContaining("points outside the target directory");
        assertThat(outside.resolve("escaped")).doesNotExist();
    }

    @Test
    void aChainOfLinksThatLeadsOutsideIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> unpack(link("here", "."), link("up", "here/..")))
                .withMessageContaining("points outside the target directory");
    }

    @Test
    void nothingIsWrittenThroughALink() {
        assertThatIOException().isThrownBy(() -> unpack(link("up", ".."), new TarArchiveEntry("up/escaped")));
        assertThat(outside.resolve("escaped")).doesNotExist();
    }

    @Test
    void otherKindsOfEntriesAreRefused() {
        assertThatIOException()
                .isThrownBy(() -> unpack(new TarArchiveEntry("pipe", TarConstants.LF_FIFO)))
                .withMessageContaining("unexpected kind");
    }

    /** A file that holds the first letter of its name. */
    private static TarArchiveEntry file(String name, int mode) {
        TarArchiveEntry file = new TarArchiveEntry(name);
        file.setMode(mode);
        file.setSize(1);
        return file;
    }

    private static TarArchiveEntry link(String name, String to) {
        TarArchiveEntry link = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        link.setLinkName(to);
        return link;
    }

    private Path unpack(TarArchiveEntry... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (TarArchiveEntry entry : entries) {
                tar.putArchiveEntry(entry);
                if (entry.getSize() > 0) {
                    tar.write(entry.getName().charAt(0));
                }
                tar.closeArchiveEntry();
            }
        }
        Path target = Files.createDirectory(outside.resolve("target"));
        TarArchives.unpack(new ByteArrayInputStream(bytes.toByteArray()), target);
        return target;
    }
}
