package dev.polyqueue.provisioning;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The examples in the documentation. */
final class DocumentedExamples {

    private static final Path PAGE = Path.of("docs/guides/queue-files.md");

    private DocumentedExamples() {}

    /** The complete file in YAML. */
    static String yaml() {
        return block("example", "yaml");
    }

    /** A file with an OCI FIFO queue. */
    static String ociFifo() {
        return block("oci-fifo", "yaml");
    }

    /** The configuration of ElasticMQ. */
    static String elasticMq() {
        return block("elasticmq", "hocon");
    }

    private static String block(String marker, String language) {
        try {
            String begin = "<!-- " + marker + " -->\n```" + language + "\n";
            String page = Files.readString(PAGE);
            int start = page.indexOf(begin) + begin.length();
            return page.substring(start, page.indexOf("```", start));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
