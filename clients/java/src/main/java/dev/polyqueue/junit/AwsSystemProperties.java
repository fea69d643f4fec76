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
    private static final String TOKEN = "aws.sessionToken";
    private static final List<String> NAMES = List.of(ENDPOINT, REGION, ACCESS_KEY, SECRET, TOKEN);

    /** No such host can exist, and the SDK's error quotes the advice in its name. */
    private static final String NO_ACCOUNT = "http://add-a-polyqueue-parameter-to-beforeall.invalid";

    private record Selection(Object owner, Map<String, String> values) {}

    private static final Deque<Selection> selected = new ArrayDeque<>();
    private static final Map<String, @Nullable String> original = new HashMap<>();

    private AwsSystemProperties() {}

    static void select(Polyqueue account) {
        select(
                account,
                Map.of(
                        ENDPOINT, account.endpoint().toString(),
                        REGION, account.region(),
                        ACCESS_KEY, account.accessKeyId(),
                        SECRET, account.secretAccessKey()));
    }

    /** Keeps SQS clients away from AWS while there is no account, until the owner is released. */
    static void selectNone(Object owner) {
        select(owner, Map.of(ENDPOINT, NO_ACCOUNT));
    }

    private static synchronized void select(Object owner, Map<String, String> values) {
        if (selected.isEmpty()) {
            NAMES.forEach(name -> original.put(name, System.getProperty(name)));
        }
        selected.removeIf(selection -> selection.owner.equals(owner));
        selected.push(new Selection(owner, values));
        update();
    }

    static synchronized void release(Object owner) {
        if (selected.removeIf(selection -> selection.owner.equals(owner))) {
            update();
        }
    }

    private static void update() {
        Map<String, @Nullable String> values = new HashMap<>(original);
        Selection latest = selected.peek();
        if (latest != null) {
            if (latest.values.containsKey(ACCESS_KEY)) {
                values.remove(TOKEN);
            }
            values.putAll(latest.values);
        }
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
