package dev.polyqueue.engine.topic;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiFunction;

/**
 * Counts the pushes that this node begins to a subscription in a second of its account's clock, to keep them within
 * {@link PushSender#maxPerSecond}. Times are epoch milliseconds.
 */
final class Throttle {

    private static final long SECOND = 1_000;
    private static final int MAX_SUBSCRIPTIONS = 10_000;

    /** A second, which starts with its first push. */
    private record Window(long start, long pushes) {

        static final Window NONE = new Window(0, 0);
    }

    private final BiFunction<Topic, Subscription, OptionalInt> limits;
    private final Map<Long, Window> bySubscription = Caffeine.newBuilder()
            .maximumSize(MAX_SUBSCRIPTIONS)
            .<Long, Window>build()
            .asMap();

    Throttle(BiFunction<Topic, Subscription, OptionalInt> limits) {
        this.limits = limits;
    }

    /** How many pushes may begin now, unless other threads {@link #tryAcquire} them first. */
    int available(Topic topic, Subscription subscription, long now) {
        OptionalInt limit = limit(topic, subscription);
        if (limit.isEmpty()) {
            return Integer.MAX_VALUE;
        }
        Window window = current(subscription, now);
        return (int) Math.max(0, limit.getAsInt() - window.pushes);
    }

    /** When to ask again if none is {@link #available}; later than now. */
    long nextSecond(Subscription subscription, long now) {
        return now + SECOND - Math.floorMod(now - latest(subscription).start, SECOND);
    }

    /** Counts a push that begins. False if its second is used up; the push must then wait. */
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
        // A thread may have read the clock just before the start. Much earlier, the clock was set back.
        return Math.abs(now - latest.start) < SECOND ? latest : new Window(now, 0);
    }
}
