package dev.polyqueue.bench;

import java.util.List;
import java.util.function.Function;

/**
 * Operations that are timed beside the same things, at two sizes.
 *
 * @param name starts the name of each row
 * @param peers the other products that have this API
 * @param fill creates {@link Caller#size} things on an empty server, and returns the scenarios. A scenario is a few
 *     requests that leave as many things as they found
 */
record Suite(String name, int small, int large, List<String> peers, Function<Caller, List<Runnable>> fill) {

    static Suite of(String name, Function<Caller, List<Runnable>> fill, String... peers) {
        return new Suite(name, 10, 1000, List.of(peers), fill);
    }

    Suite sized(int small, int large) {
        return new Suite(name, small, large, peers, fill);
    }
}
