package dev.polyqueue.provisioning;

import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import org.jspecify.annotations.Nullable;

/** The rule that the endpoints of all subscriptions and functions share. */
public final class DeclaredEndpoint {

    private DeclaredEndpoint() {}

    /** A masked URL is valid, but would replace the real one, and nothing would arrive there. */
    public static void refuseIfMasked(@Nullable String endpoint, Location location, Problems problems) {
        if (endpoint != null && endpoint.contains(HttpAddress.MASK)) {
            problems.add(
                    location,
                    "the endpoint has " + HttpAddress.MASK + " in place of a part that exports and the console hide;"
                            + " replace it with the real URL");
        }
    }
}
