package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicRepository.Expiry;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** Removes the subscriptions that have expired, such as those that nobody has confirmed. */
@Service
class SubscriptionExpiryService {

    private final TopicRepository repository;
    private final TopicService topics;
    private final TransactionRunner transactions;
    private final ClockRegistry clocks;
    private final ClockGuard clockGuard;

    SubscriptionExpiryService(
            TopicRepository repository,
            TopicService topics,
            TransactionRunner transactions,
            ClockRegistry clocks,
            ClockGuard clockGuard) {
        this.repository = repository;
        this.topics = topics;
        this.transactions = transactions;
        this.clocks = clocks;
        this.clockGuard = clockGuard;
    }

    @Scheduled(fixedDelay = 30, initialDelay = 30, timeUnit = TimeUnit.SECONDS)
    void removeExpired() {
        ClockRegistry.Times times = clocks.times();
        for (Expiry expiry : transactions.call(() -> repository.findExpiries(Instant.ofEpochMilli(times.latest())))) {
            if (expiry.at().toEpochMilli() <= times.of(expiry.account())) {
                topics.edit(expiry.topic(), locked -> {
                    clockGuard.hold(expiry.account()::equals);
                    locked.removeExpired(clocks.now(expiry.account()));
                    return true;
                });
            }
        }
    }
}
