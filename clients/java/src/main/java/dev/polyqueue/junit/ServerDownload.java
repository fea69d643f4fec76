package dev.polyqueue.junit;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Downloads a release's jar for one platform. {@code scripts/release.sh} describes the jars in {@code release.json}.
 * The clients for Python and Node do the same, and share the downloaded file.
 *
 * <p>The server is not a Maven dependency, because its jar is too large for Maven Central's free allowance, and its
 * libraries would end up on the class path of the application under test.
 *
 * @param size in bytes
 * @param sha256 in hexadecimal digits
 * @param maxSilence how long to wait for the connection, and for each part of the response
 * @param maxDuration how long all attempts together may take
 * @param retryPause how long to wait after a failed attempt
 */
record ServerDownload(
        String url, long size, String sha256, Duration maxSilence, Duration maxDuration, Duration retryPause) {

    private static final Duration MAX_SILENCE = Duration.ofSeconds(60);
    private static final Duration MAX_DURATION = Duration.ofSeconds(900);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);
    private static final int ATTEMPTS = 3;
    private static final int MAX_REDIRECTS = 10;
    private static final int PROGRESS_STEPS = 10;
    private static final int BUFFER_SIZE = 1 << 16;

    /** Empty if this library was built from a checkout. */
    static Optional<ServerDownload> ofThisRelease() {
        try (InputStream json = ServerDownload.class.getResourceAsStream("release.json")) {
            if (json == null) {
                return Optional.empty();
            }
            String platform = platform(System.getProperty("os.name"), System.getProperty("os.arch"));
            return Optional.of(of(JsonParser.object().from(json), platform, TestSettings.find("download-url")));
        } catch (IOException | JsonParserException e) {
            throw new IllegalStateException("Cannot read release.json in polyqueue-junit", e);
        }
    }

    static ServerDownload of(JsonObject release, String platform, Optional<String> mirror) {
        JsonObject jar = release.getObject("jars").getObject(platform);
        if (jar == null) {
            throw new IllegalStateException(
                    "There is no Polyqueue server jar for " + platform + ". Set POLYQUEUE_IMAGE or POLYQUEUE_URL");
        }
        // Notices and errors show the URL. Parsing it would miss a password that contains a slash
        if (mirror.orElse("").contains("@")) {
            throw new IllegalStateException("POLYQUEUE_DOWNLOAD_URL must not contain a user name or password."
                    + " If its path contains an @, encode it as %40");
        }
        String base = mirror.orElse(release.getString("url")).replaceFirst("/+$", "");
        return new ServerDownload(
                base + "/" + jar.getString("path"),
                jar.getLong("size"),
                jar.getString("sha256"),
                MAX_SILENCE,
                MAX_DURATION,
                RETRY_PAUSE);
    }

    static String platform(String osName, String osArch) {
        String system = osName.toLowerCase(Locale.ROOT).replaceFirst(" .*", "");
        return system + "-" + osArch.replace("x86_64", "amd64").replace("aarch64", "arm64");
    }

    /**
     * Returns the jar in the directory, and downloads it first if it is missing or damaged.
     *
     * @param notices shows the user a line
     * @throws IllegalStateException if every attempt fails, or gives a file with another checksum
     */
    Path into(Path directory, Consumer<String> notices) {
        Path jar = directory.resolve(url.substring(url.lastIndexOf('/') + 1));
        if (isIntact(jar)) {
            jar.toFile().setLastModified(System.currentTimeMillis()); // the server removes what is unused for 30 days
            return jar;
        }
        notices.accept("Polyqueue is downloading its server (" + size / 1_000_000 + " MB) from " + url);
        long deadline = System.nanoTime() + maxDuration.toNanos();
        for (int attempt = 1; ; attempt++) {
            try {
                replace(jar, deadline, notices);
                return jar;
            } catch (IOException | IllegalArgumentException e) {
                // Another run may have succeeded meanwhile, and Windows cannot replace a jar that is running
                if (isIntact(jar)) {
                    return jar;
                }
                if (attempt == ATTEMPTS || deadline - System.nanoTime() <= retryPause.toNanos()) {
                    throw new IllegalStateException(
                            "Cannot download " + url + " to " + directory + ": " + e
                                    + ". Set POLYQUEUE_DOWNLOAD_URL to a mirror, or POLYQUEUE_JAR to a copy of that file",
                            e);
                }
                notices.accept("Polyqueue is retrying the download after an error: " + e);
                pause();
            }
        }
    }

    private void pause() {
        try {
            Thread.sleep(retryPause.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while downloading " + url, e);
        }
    }

    /** Writes a temporary file and renames it, because other runs may be doing the same. */
    private void replace(Path jar, long deadline, Consumer<String> notices) throws IOException {
        Path incomplete = Files.createTempFile(jar.getParent(), "polyqueue-", ".part");
        try {
            try (InputStream response = open(URI.create(url), 0);
                    OutputStream file = Files.newOutputStream(incomplete)) {
                copy(response, file, deadline, notices);
            }
            if (!isIntact(incomplete)) {
                throw new IOException("the file's SHA-256 checksum is not " + sha256);
            }
            Files.move(incomplete, jar, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(incomplete);
        }
    }

    /** Avoids HttpClient, which has no timeout for a response that stalls. */
    private InputStream open(URI address, int redirects) throws IOException {
        URLConnection connection = address.toURL().openConnection();
        connection.setConnectTimeout((int) maxSilence.toMillis());
        connection.setReadTimeout((int) maxSilence.toMillis());
        if (!(connection instanceof HttpURLConnection http)) {
            return connection.getInputStream();
        }
        http.setInstanceFollowRedirects(false); // it would follow neither a 308 nor a redirect from HTTP to HTTPS
        int status = http.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            return http.getInputStream();
        }
        String location = http.getHeaderField("Location");
        http.disconnect();
        if (location != null && redirects < MAX_REDIRECTS) {
            URI target = address.resolve(location);
            if (target.getScheme().matches("(?i)https?")) {
                return open(target, redirects + 1);
            }
        }
        throw new IOException("HTTP status " + status);
    }

    private void copy(InputStream response, OutputStream file, long deadline, Consumer<String> notices)
            throws IOException {
        byte[] buffer = new byte[BUFFER_SIZE];
        long received = 0;
        long shownSteps = 0;
        for (int count = response.read(buffer); count >= 0; count = response.read(buffer)) {
            received += count;
            if (received > size) {
                throw new IOException("the file is larger than " + size + " bytes");
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("the download took more than " + maxDuration.toSeconds() + " s");
            }
            file.write(buffer, 0, count);
            if (received * PROGRESS_STEPS / size > shownSteps) {
                shownSteps = received * PROGRESS_STEPS / size;
                notices.accept("Polyqueue has downloaded " + received * 100 / size + "%");
            }
        }
    }

    private boolean isIntact(Path file) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (InputStream content = new DigestInputStream(Files.newInputStream(file), digest)) {
                content.transferTo(OutputStream.nullOutputStream());
            }
            return HexFormat.of().formatHex(digest.digest()).equals(sha256);
        } catch (IOException _) {
            return false;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
