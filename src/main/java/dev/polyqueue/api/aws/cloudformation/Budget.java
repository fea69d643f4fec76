package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.platform.http.TreeBudget;
import dev.polyqueue.platform.yaml.Location;
import java.util.function.Supplier;

/** Limits the work that all of an application's templates may cause together. */
final class Budget {

    /** The characters that the templates may expand to, as JSON. Each value or step counts as {@link #STEP_COST}. */
    private static final long TOTAL = 10_000_000;

    private static final int STEP_COST = 100;

    /** How many names, conditions and exports may depend on each other in a chain. */
    private static final int MAX_CHAIN = 50;

    private long spent;
    private int chain;

    /** Charges for a step and for the characters that it is about to produce. */
    void spend(Location location, long characters) {
        spent += STEP_COST + characters;
        if (spent > TOTAL) {
            throw TemplateException.tooLarge(location);
        }
        TreeBudget.reserve(1 + characters / STEP_COST);
    }

    /** Resolves a value as the next link in a chain of references. */
    <T> T follow(String what, Location location, Supplier<T> resolve) {
        if (chain == MAX_CHAIN) {
            throw invalid(location, what + " is at the end of a chain of more than " + MAX_CHAIN + " references");
        }
        chain++;
        try {
            return resolve.get();
        } finally {
            chain--;
        }
    }
}
