package dev.polyqueue.junit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Points clients of the AWS SDK that are built with defaults at an account. Cached Spring contexts keep their accounts
 * while other tests run, so the properties are those of the account that was selected last and still exists.
 */
final class AwsSystemProperties {

    private static final String ENDPOINT = "aws.endpointUrlSqs";
    private static final String REGION = "aws.region";
    private static final String ACCESS_KEY = "aws.accessKeyId";
    private static final String SECRET = "aws.secretAccessKey";
    private static final List<String> NAMES = List.of(ENDPOINT, REGION, ACCESS_KEY, SECRET, "aws.sessionToken");

    private static final Deque<Polyqueue> selected = new ArrayDeque<>();
    private static final Map<String, @Nullable String> original = new HashMap<>();

    private AwsSystemProperties() {}

    static synchronized void select(Polyqueue account) {
        if (selected.isEmpty()) {
            NAMES.forEach(name -> original.put(name, System.getProperty(name)));
        }
        selected.remove(account);
        selected.push(account);
        update();
    }

    static synchronized void release(Polyqueue account) {
        if (selected.remove(account)) {
            update();
        }
    }

    private static void update() {
        Polyqueue account = selected.peek();
        Map<String, @Nullable String> values = account == null
                ? original
                : Map.of(
                        ENDPOINT, account.endpoint().toString(),
                        REGION, account.region(),
                        ACCESS_KEY, account.accessKeyId(),
                        SECRET, account.secretAccessKey());
        for (String name : NAMES) {
            String value = values.get(name);
            if (value == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, value);
            }
        }
    }
}
