package dev.polyqueue.upkeep;

import dev.polyqueue.engine.account.AccountContents;
import dev.polyqueue.engine.bulk.BulkTasks;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.engine.queue.Queues;
import dev.polyqueue.engine.queue.WorkRequest;
import dev.polyqueue.engine.queue.WorkRequestStore;
import dev.polyqueue.engine.redrive.MoveTasks;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.engine.time.SteadyClock.ReferenceTime;
import dev.polyqueue.engine.topic.Dispatcher;
import dev.polyqueue.engine.topic.PushService;
import dev.polyqueue.engine.topic.TopicCache;
import dev.polyqueue.keys.KeysFile;
import dev.polyqueue.keys.MessageQuotas;
import dev.polyqueue.platform.database.DatabaseMaintenance;
import dev.polyqueue.platform.database.DatabaseStatus;
import dev.polyqueue.platform.web.Tls;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The chores and their intervals. */
@Configuration(proxyBeanMethods = false)
public class UpkeepConfiguration {

    @Bean
    ChoreFailureLog failures() {
        return new ChoreFailureLog(System::nanoTime);
    }

    @Bean
    ClockLifecycle clockStart(SteadyClock clock, ReferenceTime reference) {
        return new ClockLifecycle(clock, reference);
    }

    /** These chores have their own thread, because the other chores block while the database cannot be reached. */
    @Bean
    ChoreScheduler checking(ChoreFailureLog failures, DatabaseStatus database, DatabaseMaintenance maintenance) {
        return new ChoreScheduler(
                failures,
                Chore.check("check the database", Duration.ofSeconds(1), database::check),
                Chore.check(
                        "end the transactions of frozen servers",
                        Duration.ofSeconds(1),
                        maintenance::endFrozenTransactions));
    }

    /** Reads files that have changed. Has its own thread, so that keys can be revoked while the database cannot be reached. */
    @Bean
    ChoreScheduler rereading(ChoreFailureLog failures, KeysFile keys, Tls tls) {
        return new ChoreScheduler(
                failures,
                Chore.check("read a changed keys file", Duration.ofSeconds(1), keys::refresh),
                Chore.check("read a changed certificate", Duration.ofSeconds(1), tls::refresh));
    }

    /**
     * Counts messages in a thread of its own, because that can take long. Rests less than other background work, because a key may not
     * send until its messages are counted again.
     */
    @Bean
    ChoreScheduler counting(ChoreFailureLog failures, MessageQuotas quotas) {
        return new ChoreScheduler(failures, new Chore("count the messages of keys", Duration.ofSeconds(1), 2, () -> {
            quotas.refresh();
            return 0;
        }));
    }

    /** Chores that must run on time, because clients would notice a delay. */
    @Bean
    ChoreScheduler prompt(
            ChoreFailureLog failures,
            SteadyClock clock,
            ReferenceTime reference,
            Queues queues,
            TopicCache topics,
            Dispatcher dispatcher,
            Receivers receivers) {
        return new ChoreScheduler(
                failures,
                Chore.check("read the database's clock", Duration.ofSeconds(1), () -> clock.follow(reference)),
                Chore.check("check for changed queues", Duration.ofMillis(500), queues::refresh),
                Chore.check("check for changed topics", Duration.ofMillis(500), topics::refresh),
                Chore.check("check for pushes of other servers", Duration.ofSeconds(1), dispatcher::wake),
                Chore.check("check for messages from other servers", Duration.ofMillis(500), receivers::poll));
    }

    /** Move tasks, which users wait for. */
    @Bean
    ChoreScheduler moving(ChoreFailureLog failures, MoveTasks tasks) {
        return new ChoreScheduler(failures, Chore.prompt("move messages", Duration.ofMillis(200), tasks::step));
    }

    /** What the console does with many messages. */
    @Bean
    ChoreScheduler bulk(ChoreFailureLog failures, BulkTasks tasks) {
        return new ChoreScheduler(
                failures, Chore.prompt("change selected messages", Duration.ofMillis(500), tasks::step));
    }

    /** Cleanup, which nobody waits for. */
    @Bean
    ChoreScheduler sweeping(
            ChoreFailureLog failures,
            MessageMaintenanceService store,
            PushService pushes,
            WorkRequestStore workRequests,
            AccountContents accounts,
            BulkTasks bulk,
            Clocks clocks) {
        return new ChoreScheduler(
                failures,
                Chore.background("remove expired messages", Duration.ofSeconds(5), store::removeExpired),
                Chore.background(
                        "remove expired publications",
                        Duration.ofSeconds(10),
                        () -> pushes.removeExpired(clocks.times().earliest()).join()),
                Chore.background(
                        "delete the messages of deleted queues", Duration.ofSeconds(5), store::removeDiscarded),
                Chore.background("delete old deduplication IDs", Duration.ofSeconds(10), store::removeOldWindows),
                Chore.background("delete records of moved messages", Duration.ofSeconds(60), store::removeOldMoves),
                Chore.background("remove settled payloads", Duration.ofSeconds(30), store::removeSettledPayloads),
                Chore.background("delete snapshots of unused accounts", Duration.ofMinutes(1), accounts::removeUnused),
                Chore.background("delete old bulk tasks", Duration.ofSeconds(30), bulk::clean),
                Chore.background("delete old work requests", Duration.ofMinutes(1), () -> {
                    long now = clocks.times().earliest();
                    return workRequests.forget(
                            now - WorkRequest.TOKEN_KEPT.toMillis(), now - WorkRequest.KEPT.toMillis());
                }));
    }
}
