package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.sqs.AmazonSQS;
import com.amazonaws.util.VersionInfoUtils;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Version 1 of the AWS SDK for Java in two releases, one for each protocol. The older has its own class loader. */
@Contract(
        value = {"1.1", "1.5", "1.8"},
        evidence = Evidence.OBSERVED)
class OlderSdkIT {

    /** The build copies the older release here; see the dependency plugin in the POM. */
    private static final Path OLDER = Path.of("target", "older-libraries");

    @Test
    void sdkVersion1WorksInTheJsonProtocol() {
        useJson(TestServer.shared().url());
    }

    @Test
    void sdkVersion1WorksInTheQueryProtocol() throws Exception {
        useQuery(TestServer.shared().url());
    }

    /** As in URLs that are made from an endpoint with a slash at its end. The SDK signs another path than it sends. */
    @Test
    @Contract(value = "1.8", evidence = Evidence.ASSUMED)
    void aQueueUrlMayContainTwoSlashes() {
        AmazonSQS sqs = OlderSdk.client(TestServer.shared().url());
        try {
            String queue = sqs.createQueue(Sqs.newName()).getQueueUrl();
            String address = queue.replaceFirst("(?<=[0-9])/", "//");

            sqs.sendMessage(address, "Hello");

            assertThat(sqs.receiveMessage(queue).getMessages()).hasSize(1);
        } finally {
            sqs.shutdown();
        }
    }

    /** Calls every action in the JSON protocol. */
    static void useJson(String server) {
        System.setProperty("aws.java.v1.disableDeprecationAnnouncement", "true");
        new OlderSdk().accept(server, VersionInfoUtils.getVersion());
    }

    /** Calls every action in the query protocol. */
    @SuppressWarnings("unchecked")
    static void useQuery(String server) throws Exception {
        try (Apart apart = new Apart(urls())) {
            Class<?> driver = apart.loadClass(OlderSdk.class.getName());
            assertThat(driver).isNotSameAs(OlderSdk.class);
            Object use = driver.getDeclaredConstructor().newInstance();
            ((BiConsumer<String, String>) use).accept(server, "1.12.500");
        }
    }

    private static URL[] urls() throws Exception {
        List<URL> urls = new ArrayList<>();
        try (Stream<Path> jars = Files.list(OLDER)) {
            jars.forEach(jar -> urls.add(url(jar)));
        }
        urls.add(OlderSdk.class.getProtectionDomain().getCodeSource().getLocation());
        return urls.toArray(URL[]::new);
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException impossible) {
            throw new IllegalArgumentException(impossible);
        }
    }

    /** Loads its own copies of the SDK, of {@link OlderSdk}, and of our client, whose guard extends an SDK class. */
    private static final class Apart extends URLClassLoader {

        Apart(URL[] urls) {
            super(urls, OlderSdkIT.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                boolean own = name.startsWith("com.amazonaws.")
                        || name.startsWith("dev.polyqueue.junit.")
                        || name.equals(OlderSdk.class.getName());
                if (own && findLoadedClass(name) == null) {
                    return findClass(name);
                }
                return super.loadClass(name, resolve);
            }
        }

        @Override
        public URL getResource(String name) {
            URL own = findResource(name);
            return own != null ? own : super.getResource(name);
        }
    }
}
