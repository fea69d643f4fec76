package dev.polyqueue.engine.database;

import dev.polyqueue.engine.time.Clocks.Times;
import java.util.List;
import java.util.Map;

/** Gives a statement about the queues of all accounts the time of each. */
public final class AccountTimes {

    private AccountTimes() {}

    /** {@code :accounts} and {@code :times} for the accounts whose clocks were moved, and {@code :now} for all others. */
    public static Map<String, Object> parameters(Times times) {
        List<String> accounts = List.copyOf(times.own().keySet());
        return Map.of(
                "now", times.service(),
                "accounts", accounts.toArray(String[]::new),
                "times", SqlArrays.longs(accounts, times::of));
    }
}
