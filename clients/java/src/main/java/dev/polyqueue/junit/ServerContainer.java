package dev.polyqueue.junit;

import dev.polyqueue.testcontainers.PolyqueueContainer;
import java.net.URI;
import java.nio.file.Path;
import org.testcontainers.utility.DockerImageName;

/** The server in a container. If the JVM is killed, Testcontainers' reaper removes it. */
record ServerContainer(PolyqueueContainer container) implements LocalServer {

    private static final String OPTIONAL = "optional:";

    static LocalServer start(String image) {
        PolyqueueContainer container =
                new PolyqueueContainer(DockerImageName.parse(image)).withEnv(TestSettings.ofServer());
        String queueFiles = System.getenv("POLYQUEUE_QUEUES");
        if (queueFiles != null && !queueFiles.isBlank()) {
            copyQueueFiles(queueFiles, container);
        }
        container.start();
        return new ServerContainer(container);
    }

    private static void copyQueueFiles(String names, PolyqueueContainer container) {
        for (String name : names.split("\\s*,\\s*")) {
            Path file = Path.of(name.startsWith(OPTIONAL) ? name.substring(OPTIONAL.length()) : name);
            if (!name.startsWith(OPTIONAL) || file.toFile().exists()) {
                container.withQueues(file.toAbsolutePath().toString());
            }
        }
    }

    @Override
    public URI url() {
        return container.sqsEndpoint();
    }

    @Override
    public void stop() {
        container.stop();
    }
}
