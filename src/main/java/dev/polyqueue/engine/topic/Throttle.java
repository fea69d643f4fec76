package dev.polyqueue.engine.topic;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiFunction;

/**
 * Enforces {@link PushSender#maxPerSecond} on this server by counting the pushes started for each subscription. Times
 * are epoch milliseconds of the account's clock.
 */
final class Throttle {

    private static final long SECOND = 1_000;
    private static final int MAX_SUBSCRIPTIONS = 10_000;

    /** A one-second window, which starts with its first push. */
    private record Window(long start, long pushes) {

        static final Window NONE = new Window(0, 0);
    }

    private final BiFunction<Topic, Subscription, OptionalInt> limits;
    private final Map<Long, Window> bySubscription = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_SUBSCRIPTIONS)
            .<Long, Window>build()
            .asMap();

    Throttle(BiFunction<Topic, Subscription, OptionalInt> limits) {
        this.limits = limits;
    }

    /** The number of pushes that may start now, unless other threads {@link #tryAcquire} them first. */
    int available(Topic topic, Subscription subscription, long now) {
        OptionalInt limit = limit(topic, subscription);
        if (limit.isEmpty()) {
            return Integer.MAX_VALUE;
        }
        Window window = current(subscription, now);
        return (int) Math.max(0, limit.getAsInt() - window.pushes);
    }

    /**
     * The start of the next window: the time to try again if nothing is {@link #available}. Always after {@code now}.
     */
    long nextSecond(Subscription subscription, long now) {
        return now + SECOND - Math.floorMod(now - latest(subscription).start, SECOND);
    }

    /** Counts a push that is about to start. False if the current window is full, in which case the push must wait. */
    boolean tryAcquire(Push push, long now) {
        OptionalInt limit = limit(push.topic(), push.subscription());
        return limit.isEmpty() || tryAcquire(push.subscription(), limit.getAsInt(), now);
    }

    private synchronized boolean tryAcquire(Subscription subscription, int limit, long now) {
        Window window = current(subscription, now);
        if (window.pushes >= limit) {
            return false;
        }
        bySubscription.put(subscription.id(), new Window(window.start, window.pushes + 1));
        return true;
    }

    private OptionalInt limit(Topic topic, Subscription subscription) {
        return subscription.endpoint().queue() == null ? limits.apply(topic, subscription) : OptionalInt.empty();
    }

    private Window latest(Subscription subscription) {
        return bySubscription.getOrDefault(subscription.id(), Window.NONE);
    }

    private Window current(Subscription subscription, long now) {
        Window latest = latest(subscription);
        // A thread may have read the clock just before the window started. A much earlier time means that the clock was
        // set back.
        return Math.abs(now - latest.start) < SECOND ? latest : new Window(now, 0);
    }
}
