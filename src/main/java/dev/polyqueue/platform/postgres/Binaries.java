package dev.polyqueue.platform.postgres;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.system.ApplicationHome;
import org.springframework.util.FileSystemUtils;
import org.tukaani.xz.XZInputStream;

/** The bundled PostgreSQL programs, unpacked from the class path. */
record Binaries(Path home) {

    private static final Logger log = LoggerFactory.getLogger(Binaries.class);
    private static final boolean WINDOWS = osName().equals("windows");

    /** Finds the programs unpacked beside the server's jar, where the container image has them. */
    static Optional<Binaries> besideJar() {
        return Optional.ofNullable(new ApplicationHome(Binaries.class).getSource())
                .map(jar -> jar.toPath().resolveSibling(name()))
                .filter(Files::isDirectory)
                .map(Binaries::new);
    }

    private static String name() {
        return "postgres-" + bundledVersion() + "-" + osName() + "-" + arch();
    }

    /** Unpacks the programs below the given directory unless an earlier start has done so. */
    static synchronized Binaries unpackedIn(Path directory) {
        Path home = directory.resolve(name());
        if (!Files.isDirectory(home)) {
            unpack("/postgres-" + osName() + "-" + arch() + ".txz", home);
        }
        return new Binaries(home);
    }

    /** The major version of the bundled PostgreSQL. */
    static String major() {
        String version = bundledVersion();
        return version.substring(0, version.indexOf('.'));
    }

    String program(String name) {
        return home.resolve("bin").resolve(WINDOWS ? name + ".exe" : name).toString();
    }

    /** Unpacks into a sibling directory and renames it, so that an interrupted start leaves no incomplete directory. */
    private static void unpack(String archive, Path home) {
        try (InputStream in = Binaries.class.getResourceAsStream(archive)) {
            if (in == null) {
                throw new PostgresFailure("No PostgreSQL is bundled for " + System.getProperty("os.name") + " on "
                        + System.getProperty("os.arch") + ". Set POLYQUEUE_DATABASE_URL to use your own PostgreSQL.");
            }
            log.info("Unpacking PostgreSQL {} (first start only)", bundledVersion());
            Path incomplete = home.resolveSibling(home.getFileName() + ".new");
            FileSystemUtils.deleteRecursively(incomplete);
            Directories.create(incomplete);
            TarArchives.unpack(new XZInputStream(new BufferedInputStream(in, 1 << 16)), incomplete);
            Files.move(incomplete, home);
        } catch (IOException e) {
            throw PostgresFailure.of("Cannot unpack PostgreSQL to " + home, e);
        }
    }

    private static String bundledVersion() {
        Properties properties = new Properties();
        try (InputStream in = Binaries.class.getResourceAsStream("binaries.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw PostgresFailure.of("Cannot read the version of the bundled PostgreSQL", e);
        }
        return properties.getProperty("version");
    }

    private static String osName() {
        String name = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        if (name.startsWith("mac")) {
            return "darwin";
        }
        return name.startsWith("windows") ? "windows" : name;
    }

    private static String arch() {
        String arch = System.getProperty("os.arch");
        return switch (arch) {
            case "amd64", "x86_64" -> "x86_64";
            case "aarch64", "arm64" -> "arm_64";
            default -> arch;
        };
    }
}
