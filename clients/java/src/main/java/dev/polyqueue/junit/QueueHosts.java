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
 * Refuses requests to the clouds' queue services, which stops the clients that system properties cannot redirect. No
 * single extension point sees all of them:
 *
 * <ul>
 *   <li>Amazon's SDKs load {@link AwsRequestGuard} and {@link AwsV1RequestGuard}.
 *   <li>Oracle's SDK loads {@link OciRequestGuard}.
 *   <li>Alibaba's generated SDKs and Java's own HTTP clients ask the default {@link ProxySelector}.
 *   <li>The MNS SDK has no extension point, but its lookups go through {@link QueueHostResolver}.
 * </ul>
 */
final class QueueHosts {

    /** A resource that shows that the MNS SDK is on the class path. */
    static final String MNS_SDK = "com/aliyun/mns/client/MNSClient.class";

    /** These two are system properties, because Quarkus loads its own copy of this class. */
    private static final String REFUSING = "dev.polyqueue.refusing-queue-hosts";

    private static final String ALLOWING_AWS = "dev.polyqueue.allowing-aws-hosts";

    /** Each partition has two domains. A storage bucket may be named like a service. */
    private static final Pattern AWS = Pattern.compile(
            "(^|\\.)(sqs|sns|queue|lambda)(-fips)?\\.((?!s3)[^.]+\\.)?(vpce\\.)?"
                    + "((amazonaws|api\\.amazonwebservices)\\.(com|com\\.cn|eu)"
                    + "|api\\.aws(\\.ic\\.gov|\\.hci\\.ic\\.gov|\\.scloud)?"
                    + "|(c2s|csp\\.hci)\\.ic\\.gov|sc2s\\.sgov\\.gov|(cloud|api\\.cloud-aws)\\.adc-e\\.uk)\\.?$",
            Pattern.CASE_INSENSITIVE);

    /** Each realm has its own domain. */
    private static final Pattern OCI =
            Pattern.compile("(^|\\.)messaging\\.[a-z-]+-\\d+\\.(ds\\.)?oci\\.", Pattern.CASE_INSENSITIVE);

    /** A storage bucket may be named mns too. */
    private static final Pattern MNS = Pattern.compile(
            "(^|\\.)(mns|smqproxy)(-[a-z-]+)?\\.((?!oss\\b)[^.]+\\.)?aliyuncs\\.com\\.?$", Pattern.CASE_INSENSITIVE);

    private static final RunningTests running = new RunningTests();

    private QueueHosts() {}

    /**
     * Lasts until the JVM exits, because an application may go on polling while other tests run, and after the last.
     */
    static void refuse() {
        if (System.setProperty(REFUSING, "true") == null) {
            ProxySelector.setDefault(new RefusingSelector(ProxySelector.getDefault()));
        }
    }

    /**
     * Tests that do not use Polyqueue may call AWS while no others are running, if they get the user's keys back. So
     * {@link SdkSystemProperties} must know of the test first.
     */
    static synchronized void testStarted(Object test, boolean usesPolyqueue) {
        running.add(test, usesPolyqueue);
        updateAws();
    }

    static synchronized void testFinished(Object test) {
        running.remove(test);
        updateAws();
    }

    private static void updateAws() {
        if (running.areAllUnrelated() && Boolean.getBoolean(REFUSING)) {
            System.setProperty(ALLOWING_AWS, String.valueOf(!SdkSystemProperties.isKeepingKeys()));
        } else {
            System.clearProperty(ALLOWING_AWS);
        }
    }

    /** @throws IllegalStateException if the host is refused. No SDK retries that */
    static void check(@Nullable String host) {
        refusal(host).ifPresent(message -> {
            throw new IllegalStateException(message);
        });
    }

    /** The error message for a request to a host; empty if the host is allowed. */
    static Optional<String> refusal(@Nullable String host) {
        if (host == null || !Boolean.getBoolean(REFUSING)) {
            return Optional.empty();
        }
        String blocked = "@PolyqueueTest blocked a request to " + host + ". ";
        String refused = blocked + "Configure the application's ";
        if (AWS.matcher(host).find() && !Boolean.getBoolean(ALLOWING_AWS)) {
            boolean isUnrelatedTest = System.getProperty(ALLOWING_AWS) != null;
            return Optional.of(
                    isUnrelatedTest
                            ? blocked + SdkSystemProperties.KEPT_FOR_APPLICATION
                            : refused + "AWS clients with polyqueue.endpoint() and the test's queue URLs");
        }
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
            check(uri.getHost());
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
