package dev.polyqueue.junit;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests to the real hosts of OCI Queue and MNS, whose SDKs take no endpoint from system properties. No
 * single extension point sees all of them:
 *
 * <ul>
 *   <li>Oracle's SDK loads {@link OciRequestGuard}.
 *   <li>Alibaba's generated SDKs and Java's own HTTP clients ask the default {@link ProxySelector}.
 *   <li>The MNS SDK has no extension point, but from Java 18 on, its lookups go through {@code QueueHostResolver}.
 * </ul>
 */
final class QueueHosts {

    /** A resource that shows that the MNS SDK is on the class path. */
    static final String MNS_SDK = "com/aliyun/mns/client/MNSClient.class";

    /** A system property, because Quarkus loads its own copy of this class. */
    private static final String REFUSING = "dev.polyqueue.refusing-queue-hosts";

    /** Each realm has its own domain. */
    private static final Pattern OCI =
            Pattern.compile("(^|\\.)messaging\\.[a-z-]+-\\d+\\.(ds\\.)?oci\\.", Pattern.CASE_INSENSITIVE);

    /** A storage bucket may be named mns too. */
    private static final Pattern MNS = Pattern.compile(
            "(^|\\.)(mns|smqproxy)(-[a-z-]+)?\\.((?!oss\\b)[^.]+\\.)?aliyuncs\\.com\\.?$", Pattern.CASE_INSENSITIVE);

    private QueueHosts() {}

    /**
     * Lasts until the JVM exits, because an application may go on polling while other tests run, and after the last.
     */
    static void refuse(ClassLoader tests) {
        if (System.setProperty(REFUSING, "true") == null) {
            ProxySelector.setDefault(new RefusingSelector(ProxySelector.getDefault()));
            warnIfUnguarded(tests);
        }
    }

    private static void warnIfUnguarded(ClassLoader tests) {
        if (Runtime.version().feature() < 18
                && tests.getResource(MNS_SDK) != null
                && !TestSettings.find("guard-warning").orElse("").equalsIgnoreCase("false")) {
            System.err.println("Polyqueue warning: On Java 17, Polyqueue cannot block the MNS SDK's requests to Alibaba"
                    + " Cloud, so a client with the real endpoint can reach your real queues. Run your tests on Java 18"
                    + " or later, or set POLYQUEUE_GUARD_WARNING=false to hide this warning.");
        }
    }

    /** The error message for a request to a host; empty if the host is allowed. */
    static Optional<String> refusal(@Nullable String host) {
        if (host == null || !Boolean.getBoolean(REFUSING)) {
            return Optional.empty();
        }
        String refused = "@PolyqueueTest blocked a request to " + host + ". Configure the application's ";
        if (OCI.matcher(host).find()) {
            return Optional.of(refused + "OCI Queue clients with polyqueue.endpoint() and polyqueue.ociConfigFile()");
        }
        return MNS.matcher(host).find()
                ? Optional.of(refused + "MNS clients with polyqueue.endpoint()")
                : Optional.empty();
    }

    private static final class RefusingSelector extends ProxySelector {

        private final @Nullable ProxySelector original;

        RefusingSelector(@Nullable ProxySelector original) {
            this.original = original;
        }

        @Override
        public List<Proxy> select(URI uri) {
            refusal(uri.getHost()).ifPresent(message -> {
                throw new IllegalStateException(message);
            });
            return original == null ? List.of(Proxy.NO_PROXY) : original.select(uri);
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            if (original != null) {
                original.connectFailed(uri, address, failure);
            }
        }
    }
}
