package dev.polyqueue.junit;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes SDKs call the test's server directly, for the rest of this JVM's life. The AWS SDKs follow {@code http_proxy}
 * and {@code http.proxyHost} even for the loopback address. Java's own HTTP clients follow only the latter.
 */
final class ProxyBypass {

    private static final String NON_PROXY_HOSTS = "http.nonProxyHosts";
    private static final String AWS_1 = "com/amazonaws/ClientConfiguration.class";
    private static final String AWS_2_VARIABLES =
            "software.amazon.awssdk.utils.internal.SystemSettingUtilsTestBackdoor";

    private ProxyBypass() {}

    /** @param application the class loader that has the SDKs */
    static synchronized void add(String host, ClassLoader application) {
        boolean hasProperty =
                System.getProperty("http.proxyHost") != null || System.getProperty("https.proxyHost") != null;
        if (!hasProperty && variable("http_proxy").isEmpty()) {
            return;
        }
        String noProxy = variable("no_proxy").orElse("").replace(',', '|');
        String property = System.getProperty(NON_PROXY_HOSTS);
        String exceptions = property != null ? property : hasProperty ? "" : noProxy;
        if (List.of(exceptions.split("\\|")).contains(host)) {
            return;
        }
        String extended = exceptions.isEmpty() ? host : exceptions + "|" + host;
        // The property comes last, because it makes version 2 of the AWS SDK ignore http_proxy for all hosts
        if (hasProperty
                || property != null
                || application.getResource(AWS_1) != null
                || !overrideNoProxy(extended.replace('|', ','), application)) {
            System.setProperty(NON_PROXY_HOSTS, extended);
        }
    }

    /** Java cannot set a variable, but version 2 of the AWS SDK lets tests override what it reads. */
    private static boolean overrideNoProxy(String value, ClassLoader application) {
        try {
            Class.forName(AWS_2_VARIABLES, true, application)
                    .getMethod("addEnvironmentVariableOverride", String.class, String.class)
                    .invoke(null, "no_proxy", value);
            return true;
        } catch (ReflectiveOperationException _) {
            return false;
        }
    }

    private static Optional<String> variable(String name) {
        return Stream.of(name, name.toUpperCase(Locale.ROOT))
                .flatMap(spelling -> Stream.ofNullable(System.getenv(spelling)))
                .filter(value -> !value.isBlank())
                .findFirst();
    }
}
