package dev.polyqueue.junit;

import dev.polyqueue.testcontainers.PolyqueueContainer;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** The server in a container. If the JVM is killed, Testcontainers' reaper removes it. */
record ServerContainer(PolyqueueContainer container) implements LocalServer {

    private static final String OPTIONAL = "optional:";

    static LocalServer start(String image) {
        PolyqueueContainer container = new PolyqueueContainer(DockerImageName.parse(image))
                .withEnv("POLYQUEUE_TEST_TOOLS", "true")
                .withEnv(TestSettings.ofServer());
        AtomicReference<String> reason = new AtomicReference<>("");
        container.withLogConsumer(output -> {
            if (output.getUtf8String().contains("Cannot start.")) {
                reason.set(output.getUtf8String());
            }
        });
        String queueFiles = System.getenv("POLYQUEUE_QUEUES");
        if (queueFiles != null && !queueFiles.isBlank()) {
            copyQueueFiles(queueFiles, container);
        }
        try {
            container.start();
        } catch (ContainerLaunchException e) {
            throw new IllegalStateException("Polyqueue (" + image + ") did not start. " + reason.get(), e);
        }
        return new ServerContainer(container);
    }

    private static void copyQueueFiles(String names, PolyqueueContainer container) {
        List<String> copies = new ArrayList<>();
        for (String name : names.split("\\s*,\\s*")) {
            Path file = Path.of(name.startsWith(OPTIONAL) ? name.substring(OPTIONAL.length()) : name);
            if (!name.startsWith(OPTIONAL) || file.toFile().exists()) {
                String copy = "/opt/queues-" + copies.size() + "-" + file.getFileName();
                container.withCopyFileToContainer(MountableFile.forHostPath(file, 0644), copy);
                copies.add(copy);
            }
        }
        if (!copies.isEmpty()) {
            container.withEnv("POLYQUEUE_QUEUES", String.join(",", copies));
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
