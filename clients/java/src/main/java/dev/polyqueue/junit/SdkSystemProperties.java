package dev.polyqueue.junit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Points SQS, SNS and STS clients with default configuration at an account. So it does with Lambda, unless the user has
 * an endpoint for it. Other services keep their endpoints and get only the dummy keys, as do Alibaba's
 * clients with default credentials.
 *
 * <p>Several accounts can exist at once, because an application keeps its account while other tests run. The properties
 * describe the most recently selected account that still exists. While only unrelated tests are running, the user's own
 * values are restored, except for the keys while an account exists: its application may still be running, and reads
 * them for each request. At any other time without an account, dummy values stay until the JVM exits.
 */
final class SdkSystemProperties {

    /** Explains why a test that does not use Polyqueue lacks the user's keys. */
    static final String KEPT_FOR_APPLICATION = "The application of an earlier @PolyqueueTest may still be running."
            + " To use your own keys, add @DirtiesContext to that test's class, or run this class separately";

    private static final List<String> ENDPOINTS =
            List.of("aws.endpointUrlSqs", "aws.endpointUrlSns", "aws.endpointUrlSts");

    private static final String LAMBDA_ENDPOINT = "aws.endpointUrlLambda";

    /** An unresolvable host whose name is advice, because the SDK's error message quotes it. */
    private static final String NO_ACCOUNT = "http://add-a-polyqueue-parameter-to-beforeall.invalid";

    private static final String NO_KEY = "polyqueue";

    /** @param values the system properties to set; a null value clears the property */
    private record Selection(Object owner, Map<String, @Nullable String> values) {}

    private record Replacement(
            @Nullable String original, @Nullable String value) {}

    private static final Deque<Selection> selected = new ArrayDeque<>();
    private static final Map<String, Replacement> replaced = new HashMap<>();
    private static final RunningTests running = new RunningTests();

    /** What applies without an account. Empty until the first selection. */
    private static Map<String, @Nullable String> fallback = Map.of();

    private SdkSystemProperties() {}

    /** @param frameworkProperties additional properties to set along with the SDK's */
    static void select(Polyqueue account, Map<String, String> frameworkProperties) {
        Map<String, @Nullable String> values =
                values(account.endpoint().toString(), account.accessKeyId(), account.secretAccessKey());
        values.put("aws.region", account.region());
        values.putAll(frameworkProperties);
        select(new Selection(account, values));
    }

    /** Keeps clients away from the user's AWS account while there is no test account, until the owner is released. */
    static void selectNone(Object owner) {
        select(new Selection(owner, values(NO_ACCOUNT, NO_KEY, NO_KEY)));
    }

    private static Map<String, @Nullable String> values(String endpoint, String accessKey, String secret) {
        Map<String, @Nullable String> values = keys(accessKey, secret);
        ENDPOINTS.forEach(name -> values.put(name, endpoint));
        values.put(LAMBDA_ENDPOINT, endpoint);
        values.put("aws.ignoreConfiguredEndpointUrls", "false");
        return values;
    }

    private static Map<String, @Nullable String> keys(String accessKey, String secret) {
        Map<String, @Nullable String> values = new HashMap<>();
        values.put("aws.accessKeyId", accessKey);
        values.put("aws.secretAccessKey", secret);
        values.put("aws.secretKey", secret); // for version 1 of the SDK
        values.put("aws.sessionToken", null);
        values.put("aws.bearerTokenBedrock", NO_KEY); // hides the API key in AWS_BEARER_TOKEN_BEDROCK
        values.put("alibabacloud.accessKeyId", accessKey);
        values.put("alibabacloud.accessKeySecret", secret);
        values.put("alibabacloud.accessKeyIdSecret", secret); // the only name that the MNS SDK's providers know
        values.put("alibabacloud.sessionToken", null);
        return values;
    }

    private static synchronized void select(Selection selection) {
        selected.removeIf(each -> each.owner.equals(selection.owner));
        selected.push(selection);
        fallback = values(NO_ACCOUNT, NO_KEY, NO_KEY);
        update();
    }

    static synchronized void release(Object owner) {
        if (selected.removeIf(selection -> selection.owner.equals(owner))) {
            update();
        }
    }

    /**
     * @param redirected true if the test or class needs the selected account, false if it needs the user's own values
     */
    static synchronized void testStarted(Object test, boolean redirected) {
        running.add(test, redirected);
        update();
    }

    static synchronized void testFinished(Object test) {
        if (running.remove(test)) {
            update();
        }
    }

    /** Whether only unrelated tests are running, and they do not get the user's keys. */
    static synchronized boolean isKeepingKeys() {
        return running.areAllUnrelated() && latestAccount().isPresent();
    }

    private static Optional<Polyqueue> latestAccount() {
        return selected.stream()
                .flatMap(each -> each.owner instanceof Polyqueue account ? Stream.of(account) : Stream.empty())
                .findFirst();
    }

    private static void update() {
        boolean isUnrelated = running.areAllUnrelated();
        Map<String, @Nullable String> values = new HashMap<>();
        if (isUnrelated) {
            latestAccount().ifPresent(account -> values.putAll(keys(account.accessKeyId(), account.secretAccessKey())));
        } else {
            values.putAll(selected.isEmpty() ? fallback : selected.element().values);
        }
        if (userHasLambdaEndpoint()) {
            values.remove(LAMBDA_ENDPOINT);
        }
        values.forEach((name, value) -> {
            if (!isUnrelated || !wasSetByTest(name)) {
                replaced.put(name, new Replacement(original(name), value));
                set(name, value);
            }
        });
        for (String name : Set.copyOf(replaced.keySet())) {
            if (!values.containsKey(name)) {
                set(name, original(name));
                replaced.remove(name);
            }
        }
        if (!values.isEmpty()) {
            SharedCredentialsProvider.forgetLastSource();
        }
    }

    /** An unrelated test may choose keys for another emulator. Clearing them would expose the environment's. */
    private static boolean wasSetByTest(String name) {
        String current = System.getProperty(name);
        Replacement replacement = replaced.get(name);
        return current != null && replacement != null && !current.equals(replacement.value);
    }

    private static boolean userHasLambdaEndpoint() {
        return Stream.of(
                        original(LAMBDA_ENDPOINT),
                        System.getProperty("aws.endpointUrl"),
                        System.getenv("AWS_ENDPOINT_URL_LAMBDA"),
                        System.getenv("AWS_ENDPOINT_URL"))
                .anyMatch(endpoint -> endpoint != null && !endpoint.isEmpty());
    }

    /** The user's value, which a static initializer may have set after the property was replaced. */
    private static @Nullable String original(String name) {
        String current = System.getProperty(name);
        Replacement replacement = replaced.get(name);
        return replacement != null && Objects.equals(current, replacement.value) ? replacement.original : current;
    }

    private static void set(String name, @Nullable String value) {
        if (value == null) {
            System.clearProperty(name);
        } else {
            System.setProperty(name, value);
        }
    }
}
