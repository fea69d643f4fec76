package dev.polyqueue.security;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.security.keys.KeyRing;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys file of a running server. */
record KeysFileFixture(Path path) {

    /** The setting that names a file with keys for all APIs, and with {@link TestUsers}. */
    String create() throws IOException {
        Files.writeString(path, text(Set.of()));
        return "polyqueue.keys-file=" + path;
    }

    /** Declares these providers open and gives keys to the others, and waits until the server has noticed. */
    void open(TestServer server, Set<Provider> apis) throws IOException {
        Files.writeString(path, text(apis));
        await().until(() -> Stream.of(Provider.values())
                .allMatch(
                        api -> server.bean(section(api) + "Keys", KeyRing.class).areRequired() != apis.contains(api)));
    }

    private static String text(Set<Provider> open) {
        return Stream.of(Provider.values())
                        .map(api -> open.contains(api) ? section(api) + ": open\n" : Signatures.keys(api.queueApi()))
                        .collect(Collectors.joining())
                + TestUsers.YAML;
    }

    private static String section(Provider api) {
        return api.queueApi().label();
    }
}
